// Package costs tests that the cost of a request to a form is linear in its size, whatever the type of the input is (S36). It exports nothing.
//
// Handlers are generic, so their types cannot be made while a program runs. The test therefore writes random types into a file, and runs
// itself again with that file in an overlay of the go command.
package costs
