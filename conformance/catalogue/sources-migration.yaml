# The controllers for StorageVersionMigrations and ServiceCIDRs.
- id: "UP:MIGRATION"
  words: A StorageVersionMigration rewrites all objects of a resource, and then removes old versions from the CRD's storedVersions.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/storageversionmigrator/storageversionmigrator.go#runMigration"
- id: "UP:SERVICE-RANGES"
  words: Cluster IPs are allocated from all ready ServiceCIDRs. A ServiceCIDR is not removed while its addresses are in use.
  page: "https://github.com/kubernetes/kubernetes/blob/v1.37.0/pkg/controller/servicecidrs/servicecidrs_controller.go#canDeleteCIDR"
