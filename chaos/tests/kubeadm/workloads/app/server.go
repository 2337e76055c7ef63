package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"time"
)

// A service is the behavior of a server, whatever its protocol.
type service struct {
	warmAt      time.Time
	workTime    time.Duration
	dependency  call
	patience    time.Duration
	hasFallback bool
	slots       chan struct{} // of the requests in progress
}

// A frontend serves one protocol.
type frontend struct {
	serve func(net.Listener) error
	drain func() // returns when all requests in progress have been answered
}

func (s *service) checkWarm() error {
	if time.Now().Before(s.warmAt) {
		return errors.New("the cache is still cold")
	}
	return nil
}

func (s *service) checkDependency() error {
	if s.dependency == nil {
		return nil
	}
	return s.dependency.within(s.patience)
}

func (s *service) work() error {
	if err := s.checkWarm(); err != nil {
		return err
	}
	s.slots <- struct{}{}
	time.Sleep(s.workTime)
	<-s.slots
	if err := s.checkDependency(); err != nil && !s.hasFallback {
		return err
	}
	return nil
}

func runServer(running context.Context, flags *flag.FlagSet, arguments []string) error {
	var s service
	protocol := flags.String("protocol", "http", "http, https or grpc")
	root := flags.String("root", "open", "the behavior of the path /: open, missing, token or login")
	startTime := flags.Duration("start-time", 0, "the time before the server listens")
	warmTime := flags.Duration("warm-time", 0, "the time for which it then rejects requests")
	dependency := flags.String("dependency", "", "a URL that each request calls")
	pooled := flags.Bool("pooled", false, "reuse the connections to the dependency")
	flaw := flags.String("flaw", "", "a way to mishandle the dependency; see flawedCall")
	slots := flags.Int("slots", 10000, "the number of requests that it works on at once")
	abrupt := flags.Bool("abrupt", false, "abandon the requests in progress on SIGTERM")
	flags.DurationVar(&s.workTime, "work-time", 0, "the duration of a request")
	flags.DurationVar(&s.patience, "patience", 900*time.Millisecond, "the timeout of a call to the dependency")
	flags.BoolVar(&s.hasFallback, "fallback", false, "succeed even if the dependency fails")
	flags.Parse(arguments)

	s.slots = make(chan struct{}, *slots)
	if *flaw != "" {
		s.dependency = flawedCall(*dependency, *flaw)
	} else if *pooled {
		s.dependency = pooledCall(*dependency)
	} else if *dependency != "" {
		s.dependency = freshCall(*dependency)
	}
	s.warmAt = time.Now().Add(*startTime + *warmTime)
	var front frontend
	switch *protocol {
	case "http":
		front = httpFrontend(routes(&s, *root))
	case "https":
		front = httpsFrontend(routes(&s, *root))
	case "grpc":
		front = grpcFrontend(&s)
	default:
		return fmt.Errorf("unknown protocol %q", *protocol)
	}
	if *abrupt {
		front.drain = func() {}
	}
	time.Sleep(*startTime)
	return front.run(running, ":8080")
}

func (f frontend) run(running context.Context, address string) error {
	listener, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	failure := make(chan error, 1)
	go func() { failure <- f.serve(listener) }()
	select {
	case err := <-failure:
		return err
	case <-running.Done():
		f.drain()
		return nil
	}
}
