# The ACL policy of the optimizer. Only the engine node-share needs it.
node {
  policy = "read"
}
