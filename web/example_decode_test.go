package web_test

import (
	"encoding/json"
	"fmt"
	"log"
	"net/url"

	"github.com/lockstep-go/lockstep/web"
)

// An import reads the lines of a German file as a form would read them.
func ExampleDecode() {
	type Article struct {
		Price json.Number `json:"price" number:"local" label:"Preis"`
		Stock int         `json:"stock" number:"local" label:"Bestand"`
	}
	for _, cells := range [][]string{{"1.234,50", "1.200"}, {"0,10", "1,5"}} {
		texts := url.Values{"price": {cells[0]}, "stock": {cells[1]}}
		article, problems, err := web.Decode[Article](texts, web.DecodeOptions{Language: "de-DE"})
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(article.Price, article.Stock)
		for _, p := range problems {
			fmt.Println(p.Field+":", p.Message)
		}
	}
	// Output:
	// 1234.50 1200
	// 0.10 0
	// stock: „Bestand“ muss eine ganze Zahl sein, etwa 12.
}
