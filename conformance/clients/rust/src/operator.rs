//! The operator that ../../operators.py describes, on kube-rs.
mod webhooks;

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use k8s_openapi::api::apps::v1::Deployment;
use k8s_openapi::api::core::v1::ConfigMap;
use kube::api::{Api, DeleteParams, Patch, PatchParams};
use kube::core::{ApiResource, DynamicObject, GroupVersionKind};
use kube::runtime::controller::{Action, Controller};
use kube::runtime::finalizer::{Event, finalizer};
use kube::runtime::watcher;
use kube::{Client, ResourceExt};
use serde_json::json;

type Failure = Box<dyn std::error::Error + Send + Sync>;

#[derive(Debug, thiserror::Error)]
#[error("{0}")]
struct Failed(Failure);

struct Operator {
    client: Client,
    kind: ApiResource,
    namespace: String,
}

impl Operator {
    fn sites(&self) -> Api<DynamicObject> {
        Api::namespaced_with(self.client.clone(), &self.namespace, &self.kind)
    }

    async fn keep(&self, site: &DynamicObject) -> Result<Action, Failure> {
        let name = site.name_any();
        let mine = PatchParams::apply("rust").force();
        let records: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        let record = format!("record-{name}");
        let map = json!({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": record},
                         "data": {"title": site.data["spec"]["title"]}});
        records.patch(&record, &mine, &Patch::Apply(&map)).await?;
        let labels = json!({"site": name});
        let deployment = json!({
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": name, "ownerReferences": [{
                "apiVersion": self.kind.api_version, "kind": self.kind.kind, "name": name, "uid": site.uid(),
                "controller": true}]},
            "spec": {"replicas": site.data["spec"]["replicas"], "selector": {"matchLabels": labels}, "template": {
                "metadata": {"labels": labels},
                "spec": {"terminationGracePeriodSeconds": 0, "containers": [
                    {"name": "web", "image": "busybox", "command": ["sleep", "infinity"]}]}}}});
        let deployments: Api<Deployment> = Api::namespaced(self.client.clone(), &self.namespace);
        let found = deployments.patch(&name, &mine, &Patch::Apply(&deployment)).await?;
        let ready = found.status.and_then(|status| status.ready_replicas).unwrap_or(0);
        let status = json!({"status": {"observedGeneration": site.metadata.generation, "readyReplicas": ready}});
        self.sites().patch_status(&name, &PatchParams::default(), &Patch::Merge(&status)).await?;
        Ok(Action::await_change())
    }

    async fn clean_up(&self, site: &DynamicObject) -> Result<Action, Failure> {
        let records: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        match records.delete(&format!("record-{}", site.name_any()), &DeleteParams::default()).await {
            Err(kube::Error::Api(status)) if status.code == 404 => {}
            other => drop(other?),
        }
        Ok(Action::await_change())
    }
}

async fn reconcile(site: Arc<DynamicObject>, operator: Arc<Operator>) -> Result<Action, Failed> {
    let work = async |event| match event {
        Event::Apply(site) => operator.keep(&site).await.map_err(Failed),
        Event::Cleanup(site) => operator.clean_up(&site).await.map_err(Failed),
    };
    finalizer(&operator.sites(), "clients.kubeproof.dev/rust", site, work).await.map_err(|error| Failed(error.into()))
}

#[tokio::main(flavor = "current_thread")]
async fn main() -> Result<(), Failure> {
    let kind = ApiResource::from_gvk_with_plural(&GroupVersionKind::gvk("clients.kubeproof.dev", "v1", "Site"), "sites");
    let operator = Operator { client: Client::try_default().await?, kind, namespace: std::env::var("WATCH_NAMESPACE")? };
    webhooks::start().await?;
    let deployments: Api<Deployment> = Api::namespaced(operator.client.clone(), &operator.namespace);
    Controller::new_with(operator.sites(), watcher::Config::default(), operator.kind.clone())
        .owns(deployments, watcher::Config::default())
        .shutdown_on_signal()
        .run(reconcile, |_, _, _| Action::requeue(Duration::from_secs(1)), Arc::new(operator))
        .for_each(async |outcome| {
            if let Err(error) = outcome {
                eprintln!("{error}");
            }
        })
        .await;
    Ok(())
}
