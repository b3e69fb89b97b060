// The service of the tests and the demo. A request for /work takes 20 ms of processor time; any other takes none.
package main

import (
	"bytes"
	"context"
	"errors"
	"log"
	"net"
	"net/http"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"time"
)

func used() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_THREAD, &usage); err != nil {
		log.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

// stopWithARequest lets a server that is told to stop close its port while it answers its last request. So it cuts
// off no request of a client that sends one at a time. It keeps no idle connection, because a proxy may take one just
// as it closes, and Traefik does not retry a request that it has sent.
func stopWithARequest(server *http.Server, port net.Listener) {
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, syscall.SIGTERM)
	server.SetKeepAlivesEnabled(false)
	answer := server.Handler
	server.Handler = http.HandlerFunc(func(response http.ResponseWriter, request *http.Request) {
		if len(stop) > 0 {
			port.Close()
		}
		answer.ServeHTTP(response, request)
	})
}

func main() {
	if os.Getenv("BROKEN") != "" {
		log.Fatal("this version does not start")
	}
	for held := [][]byte{}; os.Getenv("GREEDY") != ""; {
		held = append(held, bytes.Repeat([]byte{1}, 1<<20))
	}
	port, err := net.Listen("tcp", ":80")
	if err != nil {
		log.Fatal(err)
	}
	server := &http.Server{Handler: http.HandlerFunc(func(_ http.ResponseWriter, request *http.Request) {
		if request.URL.Path != "/work" {
			return
		}
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		for end := used() + 20*time.Millisecond; used() < end && request.Context().Err() == nil; {
		}
	})}
	if os.Getenv("GRACEFUL") != "" {
		stopWithARequest(server, port)
	}
	if err := server.Serve(port); !errors.Is(err, net.ErrClosed) {
		log.Fatal(err)
	}
	server.Shutdown(context.Background())
}
