package webkittest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"sync"
)

// functionBody converts a script to the body of a function that returns the value of the script's last statement as JSON. WebDriver runs
// only functions, and a page's Content-Security-Policy forbids eval.
func functionBody(js string) (string, error) {
	r, err := sharedRewriter()
	if err != nil {
		return "", err
	}
	js, err = r.assignLastValue(js)
	if err != nil {
		return "", err
	}
	return `let lastValue
		const run = async () => { ` + js + `
		}
		return run().then(() => lastValue).then(value => { try { return JSON.stringify(value) ?? "null" } catch { return "null" } })`, nil
}

// rewriter is the running program static/build/lastvalue. The program ends with this process, which closes its input.
type rewriter struct {
	mu      sync.Mutex
	scripts *json.Encoder
	answers *json.Decoder
}

// sharedRewriter starts the rewriter at its first call, and returns when the program is compiled and answers.
var sharedRewriter = sync.OnceValues(func() (*rewriter, error) {
	cmd := exec.Command("go", "run", "github.com/lockstep-go/lockstep/static/build/lastvalue")
	cmd.Stderr = os.Stderr
	input, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	output, err := cmd.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("start static/build/lastvalue: %w", err)
	}
	r := &rewriter{scripts: json.NewEncoder(input), answers: json.NewDecoder(output)}
	_, err = r.assignLastValue("")
	return r, err
})

// assignLastValue makes a script assign its last statement to lastValue, if that is an expression.
func (r *rewriter) assignLastValue(js string) (string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.scripts.Encode(js); err != nil {
		return "", fmt.Errorf("write to static/build/lastvalue: %w", err)
	}
	var rewritten string
	if err := r.answers.Decode(&rewritten); err != nil {
		return "", fmt.Errorf("read from static/build/lastvalue: %w", err)
	}
	return rewritten, nil
}
