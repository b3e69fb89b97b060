apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
# Only this machine's own network reaches it.
authentication: {anonymous: {enabled: true}}
authorization: {mode: AlwaysAllow}
clusterDomain: cluster.local
clusterDNS: [10.214.0.1]
resolvConf: ''
failSwapOn: false
volumePluginDir: /run/volume-plugins
# The disk is shared with other work, and a removed image could not be pulled again.
evictionHard: {nodefs.available: 0%}
imageGCHighThresholdPercent: 100
