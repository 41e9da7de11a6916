package mysql

import "github.com/lockstep-go/lockstep/internal/store"

// Traits implements store.Store.
func (s *engine) Traits() store.Traits {
	traits := store.Traits{DocumentBytes: s.packet - packetOverhead, DocumentSetting: "max_allowed_packet", Standby: s}
	if !s.own {
		traits.SharedPool = s.db.Stats().MaxOpenConnections
	}
	return traits
}
