package main

import (
	"cmp"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// Office is the back office. There is only one. Stocks send it their changes. Its list of orders is in orderlist.go.
type Office struct {
	Low      map[string]StockReport `json:"low"` // products with few or no free pieces, by SKU
	Payments PaymentMode            `json:"payments"`
}

// StockReport says how many pieces of a product are free.
type StockReport struct {
	SKU  string `json:"sku"`
	Name string `json:"name"`
	Left int    `json:"left"`
}

// PaymentChoice selects how the payment service behaves.
type PaymentChoice struct {
	Mode PaymentMode `json:"mode"`
}

var (
	Offices = actors.Define("office", func() Office {
		return Office{Low: map[string]StockReport{}, Payments: PaymentsNormal}
	})
	office = Offices.Ref("main")

	StockChanged = actors.Command(Offices, "stock_changed", (*Office).StockChanged)
	SetPayments  = actors.Command(Offices, "set_payments", (*Office).SetPayments)
	Configure    = actors.Effect[PaymentChoice, actors.None](Offices, "configure_payments")

	LowStock = actors.Observable(Offices, "low_stock", Office.LowStock)
	Payments = actors.Observable(Offices, "payments", func(o Office) PaymentMode { return o.Payments })
)

var officeRules = []actors.Rule{
	Offices.Readers(staffMayRead),
	SetPayments.Senders(fromStaff),
}

// LowStock returns the products with few or no free pieces, the fewest first.
func (o Office) LowStock() []StockReport {
	reports := make([]StockReport, 0, len(o.Low))
	for _, report := range o.Low {
		reports = append(reports, report)
	}
	slices.SortFunc(reports, func(a, b StockReport) int { return cmp.Or(a.Left-b.Left, cmp.Compare(a.Name, b.Name)) })
	return reports
}

// StockChanged updates the list of products with low stock.
func (o *Office) StockChanged(t *actors.Turn[Office], in StockReport) error {
	if in.Left > lowStock {
		delete(o.Low, in.SKU)
	} else {
		o.Low[in.SKU] = in
	}
	return nil
}

// SetPayments changes how the payment service behaves. The effect notifies the service after the commit.
func (o *Office) SetPayments(t *actors.Turn[Office], in PaymentChoice) error {
	if !in.Mode.Valid() {
		return actors.Reject("mode", "Choose one of the listed options.")
	}
	if in.Mode != o.Payments {
		o.Payments = in.Mode
		Configure.Emit(t, in)
	}
	return nil
}
