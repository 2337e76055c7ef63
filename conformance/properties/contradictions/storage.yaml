# Contradictions of storage. conformance/trials/contradictions.h explains the keys.
- name: reserved-volume-ignores-the-class
  model: properties/storage/binding
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/storage/persistent-volumes/#class
  documented: >-
    A volume of a class is bound only to claims that request this class. The class is also checked for a volume that was
    chosen in advance.
  observed: A volume of the class a, whose claimRef names a claim of the class b, is bound to that claim.
  proposal: Say in "Reserving a PersistentVolume" that a claimRef overrides the class.
  link: https://github.com/kubernetes/kubernetes/pull/76768

- name: mutual-reservation-is-not-checked
  model: properties/storage/binding
  target: "1.29-"
  seen: "1.37.3"
  page: concepts/storage/persistent-volumes/#reserving-a-persistentvolume
  documented: >-
    The control plane checks class, access modes and size when a claim names its volume, and the page recommends a
    claimRef in addition. A Block volume is never bound to a Filesystem claim.
  observed: >-
    If the claim has a volumeName and the volume has a claimRef, they are bound although the volume is too small, lacks
    an access mode, or has another class or volume mode. A claim for 2Gi gets a volume of 1Gi.
  proposal: >-
    Apply the checks of a claim with a volumeName to reserved volumes too, or say that a claimRef turns them off.
