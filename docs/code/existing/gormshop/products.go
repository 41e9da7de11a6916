package gormshop

import (
	"net/http"
	"time"

	"github.com/a-h/templ"
	"gorm.io/gorm"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Product is a row of the table products.
type Product struct {
	Code  string `gorm:"primaryKey"`
	Stock int
}

// Sale is a row of the table sales.
type Sale struct {
	Code      string
	Quantity  int
	CreatedAt time.Time
}

// Purchase is the input of the form Buy.
type Purchase struct {
	Quantity int `json:"quantity"`
}

// Validate refuses a quantity that would add to the stock.
func (in Purchase) Validate(p *actors.Problems) {
	p.Check("quantity", in.Quantity > 0, "too_few", "Enter at least 1.")
}

// The live query and the form of a product's page.
var (
	ProductByCode = livequery.New("product", reading(findProduct), "products")
	Buy           = views.DefineForm[Purchase]("buy")
)

func findProduct(db *gorm.DB, code string) (Product, error) {
	var product Product
	err := db.First(&product, "code = ?", code).Error
	return product, err
}

func buy(r *http.Request, db *gorm.DB, in Purchase) error {
	product, err := findProduct(db, r.PathValue("code"))
	if err != nil {
		return err
	}
	if err := db.Create(&Sale{Code: product.Code, Quantity: in.Quantity}).Error; err != nil {
		return err
	}
	update := db.Model(&product).
		Where("stock >= ?", in.Quantity).
		Update("stock", gorm.Expr("stock - ?", in.Quantity))
	if update.Error != nil {
		return update.Error
	}
	if update.RowsAffected == 0 { // the refusal also rolls the sale back
		return actors.RejectField("quantity", "sold_out", "There are not that many left.")
	}
	return nil
}

func showProduct(r *http.Request) (templ.Component, error) {
	return productPage(r.PathValue("code")), nil
}

// Routes returns the handler of the shop.
func Routes(live *web.Live) *http.ServeMux {
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /products/{code}", live.Page(showProduct))
	stay := web.Answer{Stay: true, Again: showProduct}
	mux.Handle("POST /products/{code}", web.WriteCommand(live, Buy, writing(buy), stay))
	return mux
}
