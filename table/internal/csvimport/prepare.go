package csvimport

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// prepare forgets an earlier check, and does the work of a check that needs the whole file. A repeat starts again.
func (r run) prepare(ctx context.Context) (err error) {
	earlier := []content{allTargets, allProblems}
	for _, k := range []kind{equalRows, markedRows, rowKeys, plans, changeList, newerList, skippedList} {
		earlier = append(earlier, k.content())
	}
	if err := r.deleteAll(ctx, r.imp, earlier...); err != nil {
		return err
	}
	if r.imp.Target, err = r.readTarget(ctx, r.into, r.imp.Ref); err != nil {
		return err
	}
	if err := r.prepareLabels(ctx); err != nil {
		return err
	}
	if err := r.prepareEqualRows(ctx); err != nil {
		return err
	}
	return r.moveTo(ctx, r.imp.in(Checking))
}

func (e *Engine) readTarget(ctx context.Context, into *importer.Importer, ref Ref) (t Target, err error) {
	if t.HasStored, err = e.mayHaveEqualRows(ctx, into, ref); err != nil {
		return t, err
	}
	if t.MayUndo, err = e.host.Allows(ctx, ref, MayUndo); err != nil {
		return t, err
	}
	if t.Width, err = into.CountColumns(ctx, e.db); err != nil {
		return t, err
	}
	if t.MayUpdate, err = e.host.Allows(ctx, ref, MayUpdate); t.MayUpdate {
		t.KeyFields, err = into.KeyFields(ctx, e.db)
	}
	return t, err
}

// mapped returns the fields that have a column.
func (r reader) mapped() []string {
	return slices.DeleteFunc(slices.Clone(r.imp.Fields), func(field string) bool { return field == "" })
}

// filled returns the fields that the import gives a new row.
func (r reader) filled() []string {
	fields := r.mapped()
	for _, preset := range r.imp.Presets {
		fields = append(fields, preset.Field)
	}
	return fields
}
