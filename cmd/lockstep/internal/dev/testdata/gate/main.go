// Command gate is a program for the flag -toolexec. It holds each build before the linker, until the test at the address in the environment
// variable GATE has sent a byte.
package main

import (
	"log"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

func main() {
	tool, args := os.Args[1], os.Args[2:]
	if strings.HasPrefix(filepath.Base(tool), "link") && args[0] != "-V=full" {
		conn, err := net.Dial("tcp", os.Getenv("GATE"))
		if err != nil {
			log.Fatal(err)
		}
		if _, err := conn.Read(make([]byte, 1)); err != nil {
			log.Fatal(err)
		}
	}
	cmd := exec.Command(tool, args...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if cmd.Run() != nil {
		os.Exit(1)
	}
}
