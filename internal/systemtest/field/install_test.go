package field

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// roleVar, if set, makes the test binary another process: "role database address".
const roleVar = "LOCKSTEP_FIELD_ROLE"

// roles are the programs that a child process can run. They report to the test by printing lines.
var roles = map[string]func(d *database, address string) error{
	"install": runInstaller, "retry": runRetrier, "die": runFragile, "pause": onDoomed(pauseAsMara), "work": onDoomed(runActors),
	"step": runOneStep, "reindex": runReindexer,
}

func TestMain(m *testing.M) {
	words := strings.SplitN(os.Getenv(roleVar), " ", 3)
	if len(words) < 3 {
		os.Exit(m.Run())
	}
	if err := roles[words[0]](find(words[1]), words[2]); err != nil {
		fmt.Println("error:", err)
		os.Exit(1)
	}
}

// runInstaller waits for a line on standard input, then opens the database and enqueues a message.
func runInstaller(d *database, address string) error {
	fmt.Println("here")
	if _, err := bufio.NewReader(os.Stdin).ReadString('\n'); err != nil {
		return err
	}
	ctx := context.Background()
	s, err := d.open(ctx, address)
	if err != nil {
		return err
	}
	defer s.Close()
	e := &store.Enqueue{Message: store.Message{
		ID: uuid.Must(uuid.NewV7()).String(), Type: "order", ActorID: "a", Operation: "add", Arguments: json.RawMessage(`"x"`), Origin: store.FromClient, MaxAttempts: 1,
	}}
	for e.Outcome != store.Done && e.Outcome != store.Duplicate {
		if err := s.Flush(ctx, &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil && !errors.Is(err, store.ErrTransient) {
			return err
		}
	}
	fmt.Println("done")
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}

// child is a process that runs one of the roles.
type child struct {
	*exec.Cmd
	in  io.WriteCloser
	out *bufio.Reader
}

// process starts a child that is killed when the test ends.
func (b *base) process(t *testing.T, role string) *child {
	t.Helper()
	cmd := exec.Command(os.Args[0])
	cmd.Env = append(os.Environ(), roleVar+"="+role+" "+b.name+" "+b.address)
	in, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		in.Close()
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
	return &child{cmd, in, bufio.NewReader(out)}
}

func (c *child) readLine() string {
	line, err := c.out.ReadString('\n')
	if err != nil {
		return "ended: " + err.Error()
	}
	return strings.TrimSpace(line)
}

// D40: eight processes open an empty database at once, and one is killed at a random moment. One installs the schema. The others
// wait for it, or for the killed process's lock to expire. All survivors can then use the database.
func TestD40_ConcurrentInstallSurvivesAKill(t *testing.T) {
	for _, d := range databases {
		t.Run(d.name, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
			for round := range size(t, "rounds", 3, 20) {
				after := time.Duration(random.IntN(60)) * time.Millisecond
				t.Run(fmt.Sprint(round), func(t *testing.T) { installAndKill(t, newBase(t, d), round%8, after) }) // closes its connections
			}
		})
	}
}

// installAndKill lets eight processes install the schema and store a message, and kills one of them after a time.
func installAndKill(t *testing.T, b *base, killed int, after time.Duration) {
	var processes []*child
	for range 8 {
		processes = append(processes, b.process(t, "install"))
	}
	for _, p := range processes {
		if got := p.readLine(); got != "here" {
			t.Fatal(got)
		}
	}
	begun := time.Now()
	for _, p := range processes {
		fmt.Fprintln(p.in, "go")
	}
	time.Sleep(after)
	if err := processes[killed].Process.Kill(); err != nil {
		t.Fatal(err)
	}
	for i, p := range processes {
		if got := p.readLine(); got != "done" && i != killed {
			t.Fatalf("one killed after %v: process %d printed %q", after, i, got)
		}
	}
	if took := time.Since(begun); took > 40*time.Second {
		t.Errorf("it took %v", took)
	}
	versions := b.number(t, "SELECT count(*) FROM lockstep_schema_migrations WHERE version > 0")
	if highest := b.number(t, "SELECT max(version) FROM lockstep_schema_migrations"); versions != highest || versions == 0 {
		t.Errorf("%d versions are recorded up to %d", versions, highest)
	}
	if n := b.number(t, "SELECT next_sequence FROM lockstep_instances"); n != 8 && n != 9 {
		t.Errorf("the next sequence after 7 or 8 messages is %d", n)
	}
}

// D40: a build that is older than the schema gets a descriptive error before it registers, and changes nothing.
func TestD40_OlderBuildIsRefused(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		start(t, b, fastConfig([]actors.AnyType{defineOrders()}, defineOrders().ship.By(func(context.Context, actors.EffectCall[string]) (string, error) { return "", nil }))).end(t)
		before := catalogue(t, b)
		b.exec(t, "UPDATE lockstep_schema_migrations SET version = 99 WHERE version = (SELECT v FROM (SELECT max(version) AS v FROM lockstep_schema_migrations) AS newest)")
		s, err := b.open(t.Context(), b.address)
		if err == nil {
			s.Close()
		}
		if !errors.Is(err, store.ErrSchemaTooNew) || !strings.Contains(err.Error(), "99") {
			t.Errorf("an older build: %v", err)
		}
		if after := catalogue(t, b); after != before {
			t.Errorf("it changed the schema:\n%s", difference(after, before))
		}
	})
}
