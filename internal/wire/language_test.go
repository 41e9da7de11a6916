package wire_test

import (
	"reflect"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

func TestS27_TokenKeepsLanguageFingerprintAndMustExistApart(t *testing.T) {
	s := sealer(t, key1)
	for i := range 8 {
		want := wire.Token{
			Viewer: "v", Issued: time.Unix(time.Now().Unix(), 0), Targets: []wire.Target{},
			Fingerprint: []string{"", "f"}[i&1], Language: []string{"", "de"}[i>>1&1], MustExist: i >= 4,
		}
		if got, err := s.Open(seal(t, s, want)); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%+v came back as %+v, %v", want, got, err)
		}
	}
}
