package runtime

import (
	"errors"
	"fmt"
)

// NotAlone is the error of Open if this process and another live one exclude each other, because one of them has Config.SingleOwner.
type NotAlone struct {
	Process string // id in the registry
	Host    string
	PID     int
	Owner   bool // it is the one that has the database to itself
}

func (e *NotAlone) Error() string {
	if e.Owner {
		return fmt.Sprintf("process %d on %s has the database to itself (Config.SingleOwner)", e.PID, e.Host)
	}
	return fmt.Sprintf("Config.SingleOwner, but process %d on %s uses the database", e.PID, e.Host)
}

// DocumentLimit is the error of Open if the database does not take documents as large as the Config allows (D08).
type DocumentLimit struct {
	Field   string // of Config: "PayloadBytes", "ResultBytes" or "StateBytes"
	Bytes   int    // its value
	Largest int    // what the database takes
	Setting string // of the database, that bounds it
}

func (e *DocumentLimit) Error() string {
	return fmt.Sprintf("%s is %d, but the database takes documents of at most %d bytes (%s): raise that setting or lower the limit", e.Field, e.Bytes, e.Largest, e.Setting)
}

// SmallPool is a warning: the store uses the application's pool, and the turns and effects that may run at once could hold all its
// connections (D15). If they do so for longer than a lease, and the store has no other connection, their leases end.
type SmallPool struct {
	Connections int // of the pool
	Handlers    int // Config.Workers, and Config.EffectWorkers for each effect
}

func (e *SmallPool) Error() string {
	return fmt.Sprintf("the application's pool has %d connections, and %d turns and effects (Workers, and EffectWorkers for each effect) may hold them at once while leases wait: give it more than that, lower those, or open the store with connections of its own",
		e.Connections, e.Handlers)
}

// checkLimits returns an error for each limit of the Config that is above that of the database.
func (rt *Runtime) checkLimits() error {
	db := rt.store.Traits()
	if db.DocumentBytes == 0 {
		return nil
	}
	var problems []error
	for _, limit := range []struct {
		field string
		bytes int
	}{{"PayloadBytes", rt.cfg.PayloadBytes}, {"ResultBytes", rt.cfg.ResultBytes}, {"StateBytes", rt.cfg.StateBytes}} {
		if limit.bytes > db.DocumentBytes {
			problems = append(problems, &DocumentLimit{limit.field, limit.bytes, db.DocumentBytes, db.DocumentSetting})
		}
	}
	return errors.Join(problems...)
}

// smallPool returns a warning about the pool that the store uses, or nil.
func (rt *Runtime) smallPool() *SmallPool {
	if len(rt.cfg.Types) == 0 { // a program with nothing but live queries runs no turns
		return nil
	}
	handlers := rt.cfg.Workers + rt.cfg.EffectWorkers*len(rt.program.EffectNames)
	if n := rt.store.Traits().SharedPool; n > 0 && n <= handlers {
		return &SmallPool{n, handlers}
	}
	return nil
}
