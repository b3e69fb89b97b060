// The service of the Nomad stand and the quick start. Its workers answer in 200 ms on average and use no
// processor meanwhile, so two workers serve 10 requests per second on any machine. A request that finds
// the queue full gets 503. Health and metrics have the paths and series of Spring Boot with Micrometer.
package main

import (
	"flag"
	"fmt"
	"log"
	"math"
	"math/rand"
	"net/http"
	"runtime"
	"sync"
	"syscall"
	"time"
)

// The standard deviation of the logarithm of a request's work.
const spread = 0.4

// The mean time of a request.
const work = 200 * time.Millisecond

// A pool has workers, and a bounded queue before them.
type pool struct {
	places  chan struct{}
	workers chan struct{}
	// The processor time of a request.
	cpu time.Duration
}

func (p pool) serve(http.ResponseWriter) int {
	select {
	case p.places <- struct{}{}:
		defer func() { <-p.places }()
	default:
		return http.StatusServiceUnavailable
	}
	p.workers <- struct{}{}
	defer func() { <-p.workers }()
	spin(p.cpu)
	time.Sleep(time.Duration(float64(work) * math.Exp(spread*(rand.NormFloat64()-spread/2))))
	return http.StatusOK
}

type series struct {
	uri    string
	status int
}

type total struct {
	count int
	time  time.Duration
}

// A timer is Micrometer's http.server.requests: a series appears with its first request.
type timer struct {
	application string
	lock        sync.Mutex
	totals      map[series]total
}

// handle serves a path with a function that returns the status, and times it.
func (t *timer) handle(uri string, answer func(http.ResponseWriter) int) {
	http.HandleFunc(uri, func(writer http.ResponseWriter, _ *http.Request) {
		start := time.Now()
		status := answer(writer)
		if status != http.StatusOK {
			writer.WriteHeader(status)
		}
		t.lock.Lock()
		defer t.lock.Unlock()
		key := series{uri, status}
		t.totals[key] = total{t.totals[key].count + 1, t.totals[key].time + time.Since(start)}
	})
}

func (t *timer) export(writer http.ResponseWriter) int {
	writer.Header().Set("Content-Type", "text/plain; version=0.0.4")
	text := "# TYPE http_server_requests_seconds summary\n"
	t.lock.Lock()
	for key, sum := range t.totals {
		outcome := "SUCCESS"
		if key.status != http.StatusOK {
			outcome = "SERVER_ERROR"
		}
		labels := fmt.Sprintf(`{application=%q,exception="none",method="GET",outcome=%q,status="%d",uri=%q}`,
			t.application, outcome, key.status, key.uri)
		text += fmt.Sprintf("http_server_requests_seconds_count%s %d\n", labels, sum.count)
		text += fmt.Sprintf("http_server_requests_seconds_sum%s %g\n", labels, sum.time.Seconds())
	}
	t.lock.Unlock()
	fmt.Fprint(writer, text)
	return http.StatusOK
}

// burn uses a tenth of a core for a time. It counts processor time, so it gets its share on a busy machine too.
func burn(length time.Duration) {
	for start := time.Now(); time.Since(start) < length; {
		if processorTime(syscall.RUSAGE_SELF) > time.Since(start)/10 {
			time.Sleep(50 * time.Millisecond)
		}
	}
}

// spin uses an amount of processor time, however long that takes.
func spin(amount time.Duration) {
	if amount == 0 {
		return
	}
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	for end := processorTime(syscall.RUSAGE_THREAD) + amount; processorTime(syscall.RUSAGE_THREAD) < end; {
	}
}

func processorTime(of int) time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(of, &usage); err != nil {
		log.Fatal(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func main() {
	listen := flag.String("listen", "127.0.0.1:8000", "address to listen on")
	application := flag.String("application", "shop", "value of the label application")
	workers := flag.Int("workers", 2, "requests that are served at the same time")
	queue := flag.Int("queue", 6, "requests that may wait for a worker")
	warmUp := flag.Duration("warm-up", 0, "time from the start until it listens")
	busy := flag.Duration("busy", 0, "time after the start in which it uses the processor, as a JVM does")
	cpu := flag.Duration("cpu", 0, "processor time that a request uses on top")
	flag.Parse()
	if *workers < 1 || *queue < 0 {
		log.Fatalf("workers must be at least 1 and queue at least 0, were %d and %d", *workers, *queue)
	}

	requests := timer{application: *application, totals: map[series]total{}}
	requests.handle("/", pool{make(chan struct{}, *workers+*queue), make(chan struct{}, *workers), *cpu}.serve)
	requests.handle("/actuator/health", func(http.ResponseWriter) int { return http.StatusOK })
	requests.handle("/actuator/prometheus", requests.export)
	go burn(*busy)
	time.Sleep(*warmUp)
	log.Fatal(http.ListenAndServe(*listen, nil))
}
