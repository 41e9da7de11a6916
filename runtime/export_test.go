package runtime

import "time"

// SetWall replaces the wall clock. Call it before Run.
func (rt *Runtime) SetWall(wall func() time.Time) { rt.tasks.WallClock = wall }

// RecoverEvery returns cfg for a process that looks for dead ones at this interval. Tests in which days pass need fewer queries that way.
func RecoverEvery(cfg Config, every time.Duration) Config {
	cfg.recoverEvery = every
	return cfg
}
