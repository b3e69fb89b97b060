# The ACL policy with which Traefik finds the services of a namespace.
namespace "prod" {
  capabilities = ["read-job"]
}
