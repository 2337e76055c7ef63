package main

import (
	"context"
	"errors"
	"log"
	"net"
	"net/url"
	"sync"
	"sync/atomic"
	"syscall"
	"time"
)

// flawedCall calls the dependency like freshCall, but handles its absence or its return badly.
func flawedCall(target, flaw string) call {
	sound := freshCall(target)
	var broken atomic.Bool
	switch flaw {
	case "exits":
		return func(ctx context.Context) error {
			err := sound(ctx)
			if errors.Is(err, syscall.ECONNREFUSED) {
				// Requests wait meanwhile, so that every client loses some. A restart alone takes only a second.
				time.Sleep(4 * time.Second)
				log.Fatalf("lost the dependency: %v", err)
			}
			return err
		}
	case "needs-it-to-start":
		if err := sound.within(time.Second); err != nil {
			log.Fatalf("cannot start: %v", err)
		}
		return sound
	case "tries-once":
		broken.Store(sound.within(time.Second) != nil)
		return unlessBroken(&broken, sound)
	case "gives-up":
		return unlessBroken(&broken, func(ctx context.Context) error {
			err := sound(ctx)
			broken.CompareAndSwap(false, errors.Is(err, syscall.ECONNREFUSED))
			return err
		})
	case "resolves-once":
		parsed := must(url.Parse(target))
		parsed.Host = net.JoinHostPort(must(net.LookupHost(parsed.Hostname()))[0], parsed.Port())
		return freshCall(parsed.String())
	case "waits-forever":
		return withoutTimeout(must(url.Parse(target)).Host)
	case "seeds-once":
		return readsSeed(must(url.Parse(target)).Host)
	}
	log.Fatalf("unknown flaw %q", flaw)
	return nil
}

func unlessBroken(broken *atomic.Bool, next call) call {
	return func(ctx context.Context) error {
		if broken.Load() {
			log.Print("the client is closed")
			return errors.New("the client is closed")
		}
		return next(ctx)
	}
}

// withoutTimeout shares one connection to Redis, and gives it up only after an error.
func withoutTimeout(address string) call {
	var lock sync.Mutex
	connection := redisConnection{address: address}
	return func(context.Context) error {
		lock.Lock()
		defer lock.Unlock()
		_, err := connection.send(context.Background(), "PING")
		return err
	}
}

// readsSeed writes a key to Redis once, and then expects it to be there.
func readsSeed(address string) call {
	var isSeeded atomic.Bool
	return func(ctx context.Context) error {
		connection := redisConnection{address: address}
		defer connection.close()
		if !isSeeded.Load() {
			_, err := connection.send(ctx, "SET", "seed", "1")
			isSeeded.Store(err == nil)
			return err
		}
		value, err := connection.send(ctx, "GET", "seed")
		if err == nil && value == "" {
			return errors.New("the seed is missing")
		}
		return err
	}
}
