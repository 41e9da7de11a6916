package editform

import (
	"crypto/sha256"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/form"
)

// The fields of a form whose input is no edit have no tokens. One seal has their names, and is valid where the tokens would be. It is not
// bound to the form's hidden id, which scripts may set. Its text is MAC[.MAC…],NAME[,NAME…], with a MAC for each address.

// receiver is a handler at an address, to which a form can be sent.
type receiver struct {
	address
	form  string // "" stands for any handler
	actor string // "" stands for any actor
}

// receiversOf returns those of an offer. Only a whole address identifies the handler of another form, to which a button can send its own,
// or that of a form element that the application has written. A relative one would fit each handler that has the page as its Answer.Again.
func receiversOf(o form.Offer, at Place) (all []receiver) {
	for i, text := range slices.Concat(o.Actions, o.Others) {
		action := parseAddress(text)
		r := receiver{address: addressOf(action), form: o.Form}
		switch {
		case !isRelative(action) && i >= len(o.Actions):
			r.form = ""
		case !isRelative(action):
		case o.Form == "":
			continue
		case at.Page == "":
			r.actor = at.Actor
		default:
			r.address, r.actor = at.resolve(action), at.Actor
		}
		all = append(all, r)
	}
	return all
}

func (r receiver) mac(key []byte, names [sha256.Size]byte) string {
	return spelling.EncodeToString(mac(key, "offer", r.form, r.actor, r.path, r.query, string(names[:]))[:12])
}

// SealOffer returns the value of form.FieldOffer. The names of the offer must be sorted.
func SealOffer(key []byte, o form.Offer, at Place) string {
	names := strings.Join(slices.DeleteFunc(o.Names, func(name string) bool { return strings.Contains(name, ",") }), ",") // no JSON tag has one
	sum := sha256.Sum256([]byte(names))
	var macs []string
	for _, r := range receiversOf(o, at) {
		macs = append(macs, r.mac(key, sum))
	}
	slices.Sort(macs)
	return strings.Join(slices.Compact(macs), ".") + "," + names
}

// Submit is a request to the handler of a form.
type Submit struct {
	Form     string // as Form.Name
	Actor    string // the id of the actor that gets the message
	Address  *url.URL
	BasePath string
}

// receivers returns all that can have led to the request, the usual one first.
func (s Submit) receivers() (all []receiver) {
	for _, a := range addressesTo(s.Address, s.BasePath) {
		all = append(all, receiver{a, s.Form, ""}, receiver{a, s.Form, s.Actor}, receiver{a, "", ""})
	}
	return all
}

// OpenOffer returns the names in a seal, and reports whether it is authentic and valid for the request.
func (s Submit) OpenOffer(keys [][]byte, seal string) ([]string, bool) {
	macs, names, ok := strings.Cut(seal, ",")
	if !ok {
		return nil, false
	}
	sum := sha256.Sum256([]byte(names))
	sent := map[[sha256.Size]byte]bool{} // hashed, so that the time of a comparison reveals nothing
	for one := range strings.SplitSeq(macs, ".") {
		if sent[sha256.Sum256([]byte(one))] = true; len(sent) == maxReceivers {
			break
		}
	}
	for _, r := range s.receivers() {
		if slices.ContainsFunc(keys, func(key []byte) bool { return sent[sha256.Sum256([]byte(r.mac(key, sum)))] }) {
			return strings.Split(names, ","), true
		}
	}
	return nil, false
}

// maxReceivers limits the MACs of a seal that count.
const maxReceivers = 2 * form.MaxRows

// FindOffers returns the offers that lead to the request. They are on the page that answers it, whose path and query the visitor has named.
func (s Submit) FindOffers(offers []form.Offer, page string) []form.Offer {
	own, at := s.receivers(), Place{Page: page, Post: Post{Address: s.Address}}
	return slices.DeleteFunc(offers, func(o form.Offer) bool {
		return !slices.ContainsFunc(receiversOf(o, at), func(r receiver) bool { return slices.Contains(own, r) })
	})
}

// addressesTo returns all addresses and actions that can have led to a request. A proxy can have stripped a part of basePath.
func addressesTo(u *url.URL, basePath string) (all []address) {
	if hasDots(u) {
		return nil
	}
	query, prefix := u.Query().Encode(), segmentsOf(basePath)
	for n := range len(prefix) + 1 {
		whole := path.Join("/", path.Join(prefix[:n]...), u.Path)
		all = append(all, address{whole, query}, address{whole, anyQuery})
	}
	return append(all, endsOf(u)...)
}
