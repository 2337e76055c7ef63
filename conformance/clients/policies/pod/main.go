// The program of each pod: `pod SOCKET PORT...` answers at the ports, over TCP and UDP. Whoever writes a JSON list of
// targets to the socket gets back which of them have answered.
package main

import (
	"encoding/json"
	"log"
	"net"
	"os"
	"sync"
	"time"
)

const patience = 300 * time.Millisecond

type target struct{ Network, Address string }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func serve(port string) {
	streams := must(net.Listen("tcp", ":"+port))
	packets := must(net.ListenPacket("udp", ":"+port))
	go func() {
		for {
			must(streams.Accept()).Close()
		}
	}()
	go func() {
		for buffer := make([]byte, 1); ; {
			if _, from, err := packets.ReadFrom(buffer); err == nil {
				packets.WriteTo(buffer, from)
			}
		}
	}()
}

// Each datagram has a port of its own. One that was used shortly before would belong to a connection that is known.
func reaches(to target, ownPort int) bool {
	dialer := net.Dialer{Timeout: patience}
	if to.Network == "udp" {
		dialer.LocalAddr = &net.UDPAddr{Port: ownPort}
	}
	connection, err := dialer.Dial(to.Network, to.Address)
	if err != nil {
		return false
	}
	defer connection.Close()
	if to.Network == "udp" {
		connection.SetDeadline(time.Now().Add(patience))
		connection.Write([]byte{0})
		_, err = connection.Read(make([]byte, 1))
	}
	return err == nil
}

func main() {
	for _, port := range os.Args[2:] {
		serve(port)
	}
	control := must(net.Listen("unix", os.Args[1]))
	for sent := 0; ; {
		asker := must(control.Accept())
		var targets []target
		if err := json.NewDecoder(asker).Decode(&targets); err != nil {
			log.Fatal(err)
		}
		reached := make([]bool, len(targets))
		var all sync.WaitGroup
		for i, to := range targets {
			sent++
			ownPort := 10000 + sent%20000
			all.Go(func() { reached[i] = reaches(to, ownPort) })
		}
		all.Wait()
		json.NewEncoder(asker).Encode(reached)
		asker.Close()
	}
}
