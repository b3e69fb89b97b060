// Package ext lets Traefik build from its Go module, which lacks this nested one.
// Traefik embeds the two types in its configuration, for other editions to add fields.
package ext

// HTTP adds nothing to the configuration of HTTP.
type HTTP struct{}

// Router adds nothing to that of a router.
type Router struct{}
