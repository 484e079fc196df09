// Serves vcsim, the simulated vCenter of govmomi, for VcsimTest. Debian has that library, but not its command.
//
// The arguments are the user and the password. The program prints its address on the loopback interface.
// It answers each line of its input with the names of the virtual machines, and ends when the input closes.
package main

import (
	"bufio"
	"fmt"
	"log"
	"net/url"
	"os"
	"strings"

	"github.com/vmware/govmomi/simulator"
)

func main() {
	model := simulator.VPX()
	if err := model.Create(); err != nil {
		log.Fatal(err)
	}
	defer model.Remove()
	model.Service.Listen = &url.URL{Host: "127.0.0.1:0", User: url.UserPassword(os.Args[1], os.Args[2])}
	server := model.Service.NewServer()
	fmt.Printf("%s://%s\n", server.URL.Scheme, server.URL.Host)
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		var names []string
		for _, machine := range simulator.Map.All("VirtualMachine") {
			names = append(names, machine.Entity().Name)
		}
		fmt.Println(strings.Join(names, " "))
	}
}
