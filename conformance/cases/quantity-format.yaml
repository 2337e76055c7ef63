# The size limit of a volume is a quantity that neither defaulting nor admission changes.
- id: documented/quantity-format/grammar
  then: A quantity is a signed decimal number with an optional binary, decimal or exponent suffix.
  steps:
    - &limit
      create: PodTemplate/a
      dry: true
      with: {template.spec.volumes: [{name: v, emptyDir: {sizeLimit: "${item[0]}"}}]}
      has: {template.spec.volumes.v.emptyDir.sizeLimit: "${item[1]}"}
      steps:
        - {each: [["12", "12"], [12, "12"]], cites: "fab8cc2e44 ad3927a970"}
        - each: [["1.50", 1500m], [".5", 500m], ["2000.", 2k], ["+2000", 2k], [1024Ki, 1Mi], [1024Mi, 1Gi], [1024Gi, 1Ti], [1024Ti, 1Pi],
                 [1024Pi, 1Ei], ["1234567890.0", "1234567890"]]
          cites: "fab8cc2e44 959544bd3c"
        - each: [[1000m, "1"], ["1000", 1k], [1000k, 1M], [1000M, 1G], [1000G, 1T], [1000T, 1P], [1000P, 1E]]
          cites: "ebb24e0d78"
        - {each: [[0.5Ki, "512"], [0.5k, "500"]], cites: "c5d5ec9f7e"}
        - {each: [["10e2", "1e3"], ["10E2", "1e3"], ["1000e-3", "1"], ["1000e+3", "1e6"]], cites: "e2f4e7da27"}
    - create: PodTemplate/a
      dry: true
      with: {template.spec.volumes: [{name: v, emptyDir: {sizeLimit: "${item}"}}]}
      status: 400
      steps:
        - {each: [1 Gi, 1GiB, "1.2.3", "1,5", "0x10", 1e3Ki], cites: "fab8cc2e44 959544bd3c"}
        - {each: [1K, 1ki, 1g], cites: "c5d5ec9f7e ebb24e0d78"}
    - create: PodTemplate/a
      dry: true
      note: a negative quantity is parsed, and only then rejected as a size
      with: {template.spec.volumes: [{name: v, emptyDir: {sizeLimit: -2Ki}}]}
      invalid: template.spec.volumes[0].emptyDir
      cites: "959544bd3c"
- id: documented/quantity-format/canonical-form
  then: A quantity is returned with the same family of suffix, without a fraction, and with the largest suffix that loses nothing.
  steps:
    - <<: *limit
      steps:
        - {each: [["1.5", 1500m], [1.5Gi, 1536Mi]], cites: "0b83af78da 3ad4a46169"}
        - {each: [[2048Ki, 2Mi], [2049Ki, 2049Ki], [2000000k, 2G], [1.25k, "1250"]], cites: "3ad4a46169"}
        - {each: [[1000.0Ki, 1000Ki], ["1024000", 1024k], ["1024000e0", "1024e3"]], cites: "809bd08e7c"}
- id: documented/quantity-format/range-and-precision
  then: A quantity keeps nine decimal places, and only a binary one is capped.
  contradicts: "287a0b5967 5276ef0a94"
  correction: >-
    A quantity is rounded up to nine decimal places, although resource lists are then rounded to three. Only a quantity with a binary
    suffix is capped at 2^63-1, and others may be larger.
  bundled: caps decimal quantities at 2^63-1
  steps:
    - <<: *limit
      steps:
        - each: [["0.0001", 100u], ["0.0000000001", 1n], [100E, 100E], [100Ei, "9223372036854775807"]]
    - {create: ResourceQuota/a, dry: true, with: {spec.hard.cpu: "0.0001"}, has: {spec.hard.cpu: 1m}}
- id: documented/quantity-format/spellings-that-are-kept
  then: Some quantities keep a plus sign, leading zeros or a fraction.
  contradicts: "27ad6d943f f60b8aefae 39c708c2bf"
  correction: Most quantities are returned in canonical form, but the parser takes some others for canonical, such as +1Gi, 007 and 1.001k.
  bundled: rewrites every quantity in canonical form
  steps:
    - <<: *limit
      steps:
        - each: [[+1Gi, +1Gi], ["007", "007"], [1.001k, 1.001k], [+1.5Gi, 1536Mi]]
