import io.kubernetes.client.Copy;
import io.kubernetes.client.Exec;
import io.kubernetes.client.PodLogs;
import io.kubernetes.client.PortForward;
import io.kubernetes.client.custom.V1Patch;
import io.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.kubernetes.client.extended.leaderelection.LeaderElector;
import io.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.openapi.models.V1Namespace;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodList;
import io.kubernetes.client.util.Config;
import io.kubernetes.client.util.Yaml;
import io.kubernetes.client.util.generic.GenericKubernetesApi;
import io.kubernetes.client.util.generic.options.PatchOptions;
import java.io.BufferedReader;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The project's own client for Java: Official NAMESPACE POD.json. */
public class Official {
  static final long SECONDS = 30;
  final ApiClient client;
  final String namespace;
  final GenericKubernetesApi<V1ConfigMap, V1ConfigMapList> maps;
  final GenericKubernetesApi<V1Pod, V1PodList> pods;

  Official(ApiClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
    maps = new GenericKubernetesApi<>(V1ConfigMap.class, V1ConfigMapList.class, "", "v1", "configmaps", client);
    pods = new GenericKubernetesApi<>(V1Pod.class, V1PodList.class, "", "v1", "pods", client);
  }

  static void expect(boolean holds, String what) {
    if (!holds) throw new AssertionError(what);
  }

  static void expectEqual(Object wanted, Object got) {
    expect(Objects.equals(wanted, got), "want " + wanted + ", got " + got);
  }

  void apply(String value) throws Exception {
    String map = "{\"apiVersion\":\"v1\",\"kind\":\"ConfigMap\",\"metadata\":{\"name\":\"shared\"},\"data\":{\"key\":\""
        + value + "\"}}";
    PatchOptions options = new PatchOptions();
    options.setFieldManager("official");
    maps.patch(namespace, "shared", V1Patch.PATCH_FORMAT_APPLY_YAML, new V1Patch(map), options)
        .throwsApiException();
  }

  void informer() throws Exception {
    BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    SharedInformerFactory factory = new SharedInformerFactory(client);
    factory.sharedIndexInformerFor(maps, V1ConfigMap.class, 0, namespace)
        .addEventHandler(new ResourceEventHandler<V1ConfigMap>() {
          public void onAdd(V1ConfigMap map) {
            if (map.getMetadata().getName().equals("shared")) seen.add("added " + map.getData().get("key"));
          }

          public void onUpdate(V1ConfigMap old, V1ConfigMap map) {
            seen.add("updated " + map.getData().get("key"));
          }

          public void onDelete(V1ConfigMap map, boolean unknown) {
            seen.add("deleted");
          }
        });
    factory.startAllRegisteredInformers();
    apply("1");
    expectEqual("added 1", seen.poll(SECONDS, TimeUnit.SECONDS));
    apply("2");
    expectEqual("updated 2", seen.poll(SECONDS, TimeUnit.SECONDS));
    maps.delete(namespace, "shared").throwsApiException();
    expectEqual("deleted", seen.poll(SECONDS, TimeUnit.SECONDS));
    factory.stopAllRegisteredInformers(true);
  }

  void createPod(String file) throws Exception {
    V1Pod pod = Yaml.loadAs(Path.of(file).toFile(), V1Pod.class);
    pod.getMetadata().setNamespace(namespace);
    // This client sends an empty overhead, which Kubernetes rejects in a pod that has no RuntimeClass.
    pod.getSpec().setOverhead(null);
    pods.create(pod).throwsApiException();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
    while (!"Running".equals(pods.get(namespace, "p").getObject().getStatus().getPhase())) {
      expect(System.nanoTime() < deadline, "the pod does not run");
      Thread.sleep(100);
    }
  }

  static String firstLine(InputStream text) throws Exception {
    return new BufferedReader(new InputStreamReader(text, StandardCharsets.UTF_8)).readLine();
  }

  void log() throws Exception {
    try (InputStream log = new PodLogs(client).streamNamespacedPodLog(namespace, "p", "main")) {
      expectEqual("started", firstLine(log));
    }
  }

  void exec() throws Exception {
    String[] command = {"sh", "-c", "echo hi; exit 3"};
    Process run = new Exec(client).exec(namespace, "p", command, "main", false, false);
    expectEqual("hi\n", new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
    expect(run.waitFor(SECONDS, TimeUnit.SECONDS), "the command does not end");
    expectEqual(3, run.exitValue());
  }

  void copy() throws Exception {
    byte[] bytes = "text\n".repeat(100_000).getBytes(StandardCharsets.UTF_8);
    Copy copy = new Copy(client);
    copy.copyFileToPod(namespace, "p", "main", bytes, Path.of("/tmp/copy"));
    Path file = Files.createTempFile("copy", "");
    try {
      copy.copyFileFromPod(namespace, "p", "main", "/tmp/copy", file);
      expect(java.util.Arrays.equals(bytes, Files.readAllBytes(file)), "the file came back changed");
    } finally {
      Files.delete(file);
    }
  }

  void forwardPort() throws Exception {
    try (var forward = new PortForward(client).forward(namespace, "p", List.of(8080))) {
      var request = forward.getOutboundStream(8080);
      request.write("GET /healthz HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      request.flush();
      String answer = firstLine(forward.getInputStream(8080));
      expect(answer.contains(" 200"), answer);
    }
  }

  void leaderElection() throws Exception {
    CountDownLatch leads = new CountDownLatch(1);
    var config = new LeaderElectionConfig(new LeaseLock(namespace, "official", "me", client), Duration.ofSeconds(15),
        Duration.ofSeconds(10), Duration.ofSeconds(1));
    try (LeaderElector elector = new LeaderElector(config)) {
      Thread thread = new Thread(() -> elector.run(leads::countDown, () -> { }));
      thread.setDaemon(true);
      thread.start();
      expect(leads.await(SECONDS, TimeUnit.SECONDS), "nobody leads");
    }
  }

  void run(String file) throws Exception {
    new CoreV1Api(client).createNamespace(new V1Namespace().metadata(new V1ObjectMeta().name(namespace))).execute();
    informer();
    System.out.println("informer, apply");
    createPod(file);
    log();
    System.out.println("log");
    exec();
    System.out.println("exec");
    copy();
    System.out.println("copy");
    forwardPort();
    System.out.println("port forwarding");
    leaderElection();
    System.out.println("leader election");
  }

  public static void main(String[] arguments) throws Exception {
    new Official(Config.defaultClient(), arguments[0]).run(arguments[1]);
    System.exit(0);  // its threads go on
  }
}
