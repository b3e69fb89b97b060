apiVersion: v2
name: productify
description: Predictive autoscaling by service level. Installs the optimizer and its controller.
version: 0.6.0
appVersion: 0.6.0
# The schema of the resource has validation rules.
kubeVersion: '>=1.29.0-0'
