# The ACL policy of the agent and its plugin. Repeat the block for each namespace with scaled jobs.
namespace "prod" {
  capabilities = [
    "list-scaling-policies",
    "read-scaling-policy",
    "read-job-scaling",
    "scale-job",

    # With this the plugin sees deployments and drains. It also shows the definitions of the jobs.
    "read-job",
  ]
}
