# Adds nodes to the node pool `default` while replicas do not fit on the cluster. Put this file into
# the policy directory of an agent that has the credentials of the target.
#
# For applications with `engine = "hybrid"` the node comes before the load: the signal rises
# `override_node_startup_seconds` (300) before their plans need more room than the pool has.
#
# This policy never removes nodes. Before your cloud removes a node, its termination hook should
# ask the optimizer: POST /hosts/scale-in-request.

scaling "hosts-default" {
  enabled = true
  type    = "cluster"

  # Number of nodes, not replicas.
  min = 3
  max = 12

  policy {
    evaluation_interval = "30s"

    # A new node needs some minutes until it can run replicas.
    cooldown = "5m"

    check "wanted" {
      source = "prometheus"

      # 1 while more nodes are needed. `or vector(0)` returns a value before the first application
      # of the pool is planned. `max` combines several optimizers.
      query        = "max(pfy_host_capacity_wanted{pool=\"default\"}) or vector(0)"
      query_window = "instant"

      # Adds one node after each cooldown, while the value is 1.
      strategy "threshold" {
        lower_bound           = 1
        upper_bound           = 2
        delta                 = 1
        within_bounds_trigger = 1
      }
    }

    # You can use any target plugin of the agent: aws-asg, azure-vmss, gce-mig, or one for
    # OpenStack.
    target "aws-asg" {
      aws_asg_name = "nomad-clients"
      node_pool    = "default"
    }
  }
}
