// The table of all controllers. To add one, define the function that makes it in a file of its own, and add a line
// here.
#pragma once

#include <memory>

#include "reference/controllers/framework/controller.h"
#include "reference/controllers/options.h"

#define KP_CONTROLLERS(ENTRY)                                                            \
  ENTRY(MakeDeploymentController)      /* rolls changes out over ReplicaSets */          \
  ENTRY(MakeReplicaSetController)      /* keeps the asked number of pods */              \
  ENTRY(MakeStatefulSetController)     /* pods that keep their names and claims */       \
  ENTRY(MakeDaemonSetController)       /* a pod on each node */                          \
  ENTRY(MakeJobController)             /* runs pods until enough have succeeded */       \
  ENTRY(MakeCronJobController)         /* starts Jobs at set times */                    \
  ENTRY(MakeTtlAfterFinished)          /* deletes Jobs some time after their end */      \
  ENTRY(MakeReplicationController)     /* the older form of ReplicaSets */               \
  ENTRY(MakeHorizontalPodAutoscaler)   /* changes replicas by what the pods use */       \
  ENTRY(MakeDisruptionController)      /* counts how many pods may be evicted */         \
  ENTRY(MakeEndpointSliceController)   /* lists the pods behind each Service */          \
  ENTRY(MakeEndpointSliceMirroring)    /* slices of Endpoints that users wrote */        \
  ENTRY(MakeEndpointsController)       /* the same pods as Endpoints, the older form */  \
  ENTRY(MakeClusterRoleAggregation)    /* joins the rules of selected ClusterRoles */    \
  ENTRY(MakePolicyTypeCheck)           /* warns of type errors in policies */            \
  ENTRY(MakeGarbageCollector)          /* deletes what has lost its owners */            \
  ENTRY(MakeNamespaceController)       /* empties namespaces that are deleted */         \
  ENTRY(MakeServiceAccountController)  /* a default ServiceAccount in each namespace */  \
  ENTRY(MakeAccountTokens)             /* fills Secrets that ask for a token */          \
  ENTRY(MakeRootCaPublisher)           /* the cluster's certificate in each namespace */ \
  ENTRY(MakeNodeLifecycleController)   /* notices silent nodes and taints them */        \
  ENTRY(MakeTaintEvictionController)   /* evicts pods that do not tolerate a taint */    \
  ENTRY(MakeNodeIpamController)        /* a subnet for the pods of each node */          \
  ENTRY(MakeVolumeBinder)              /* binds claims to volumes */                     \
  ENTRY(MakeVolumeExpander)            /* lets volumes grow for their claims */          \
  ENTRY(MakeLocalProvisioning)         /* creates volumes beside a stock binder */       \
  ENTRY(MakeAttachDetachController)    /* has volumes attached to nodes */               \
  ENTRY(MakeAttributesClassProtection) /* keeps classes that volumes have */             \
  ENTRY(MakeClaimProtection)           /* keeps claims that pods use */                  \
  ENTRY(MakeVolumeProtection)          /* keeps volumes that claims are bound to */      \
  ENTRY(MakeEphemeralVolumes)          /* creates the claims of ephemeral volumes */     \
  ENTRY(MakePodClaims)                 /* creates the device claims of pods */           \
  ENTRY(MakeClaimRelease)              /* frees devices that nobody uses any more */     \
  ENTRY(MakeResourceQuotaController)   /* counts what a namespace uses */                \
  ENTRY(MakePodGcController)           /* deletes pods that no kubelet can end */        \
  ENTRY(MakeCertificateApproval)       /* approves the certificates of kubelets */       \
  ENTRY(MakeCertificateSigning)        /* signs approved requests for certificates */    \
  ENTRY(MakeCertificateCleaner)        /* deletes old requests for certificates */       \
  ENTRY(MakePodCertificateCleaner)     /* and those of pods */                           \
  ENTRY(MakeTrustBundlePublisher)      /* the cluster's certificate for pods to mount */ \
  ENTRY(MakeTokenCleaner)              /* deletes bootstrap tokens that are over */      \
  ENTRY(MakeBootstrapSigner)           /* signs cluster-info with bootstrap tokens */    \
  ENTRY(MakeDeviceTaintEviction)       /* evicts pods whose devices are tainted */       \
  ENTRY(MakeDeviceTaintStatus)         /* says what a DeviceTaintRule has done */        \
  ENTRY(MakeServiceCidrController)     /* keeps ranges that Services need */             \
  ENTRY(MakeServiceAddressObjects)     /* an IPAddress for each address of a Service */  \
  ENTRY(MakeStorageMigration)          /* has objects stored in their newest version */

namespace kp::controllers {

using MakeController = std::unique_ptr<Controller>(const ControllerOptions& options);

#define KP_DECLARE(make) MakeController make;
KP_CONTROLLERS(KP_DECLARE)
#undef KP_DECLARE

}  // namespace kp::controllers
