package main

import (
	"strings"
	"testing"
)

func TestEmphasisNeedsNoSpacesInScriptsThatHaveNone(t *testing.T) {
	for text, want := range map[string]string{
		"**注意：**请先备份":       "<strong>注意：</strong>请先备份",
		"**注意：**Git 会删除":    "<strong>注意：</strong>Git 会删除",
		"请按**“保存”**按钮":      "请按<strong>“保存”</strong>按钮",
		"用**`git`**提交":      "用<strong><code>git</code></strong>提交",
		"これは*「重要」*です":       "これは<em>「重要」</em>です",
		"サーバー**(本番)**です":    "サーバー<strong>(本番)</strong>です",
		"**용어(term)**를":     "<strong>용어(term)</strong>를",
		"***注意：***请":        "<em><strong>注意：</strong></em>请",
		"**甲：**乙，**丙：**丁":   "<strong>甲：</strong>乙，<strong>丙：</strong>丁",
		"~~旧的。~~新的":         "<del>旧的。</del>新的",
		"ที่**(สำคัญ)**มาก": "ที่<strong>(สำคัญ)</strong>มาก",

		"甲 ** 乙 ** 丙":         "甲 ** 乙 ** 丙",
		"删除所有*.log和*.tmp文件":   "删除所有*.log和*.tmp文件",
		"文件_名称_备份":            "文件_名称_备份",
		"1~3일, 5~7일":          "1~3일, 5~7일",
		"2**(n-1) + 3**(m-1)": "2**(n-1) + 3**(m-1)",
		"π*(r) + 2*x":         "π*(r) + 2*x",
		"`**注意：**请`":          "<code>**注意：**请</code>",
	} {
		if got := htmlOf(t, Complete, text); got != "<p>"+want+"</p>" {
			t.Errorf("%s\n got %s\nwant <p>%s</p>", text, got, want)
		}
	}
}

// A browser shows a newline as a space, which is wrong between Chinese or Japanese characters.
func TestLineBreaksStayLineBreaks(t *testing.T) {
	if got, want := htmlOf(t, Complete, "床前明月光，\n**疑是**地上霜。"), "<p>床前明月光，<br><strong>疑是</strong>地上霜。</p>"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestBlocksRunInTheDirectionOfTheirWords(t *testing.T) {
	for text, want := range map[string]string{
		"שלום!\n\nHello!\n\n42":      `<p dir="rtl">שלום!</p><p dir="ltr">Hello!</p><p dir="ltr">42</p>`,
		"Python هي لغة.":             `<p dir="rtl">Python هي لغة.</p>`,
		"שלום means peace.":          `<p dir="ltr">שלום means peace.</p>`,
		"שלום的意思是和平":                 `<p dir="ltr">שלום的意思是和平</p>`,
		"`git push origin main` שלח": `<p dir="rtl"><code>git push origin main</code> שלח</p>`,
		"ו**(שלום)**":                `<p dir="rtl">ו<strong>(שלום)</strong></p>`,
		"# שלום":                     `<h3 dir="rtl">שלום</h3>`,
		"> שלום":                     `<blockquote dir="rtl"><p dir="rtl">שלום</p></blockquote>`,
		"- Go!\n- שפה טובה":          `<ul dir="rtl"><li><p dir="ltr">Go!</p></li><li><p dir="rtl">שפה טובה</p></li></ul>`,
		"|שפה טובה|Go|\n|-|-|":       `<table dir="rtl"><thead><tr><th dir="rtl">שפה טובה</th><th dir="ltr">Go</th></tr></thead></table>`,
	} {
		if got := htmlOf(t, Writing, text+"\n"); got != want {
			t.Errorf("%s\n got %s\nwant %s", text, got, want)
		}
	}
}

func TestLinesOfAQuestionRunInTheDirectionOfTheirWords(t *testing.T) {
	var html strings.Builder
	must(t, plainText("Go זה נכון?\n\nif a {\n}\nתודה").Render(t.Context(), &html))
	want := `<p class="plain" dir="rtl">Go זה נכון?` + "\n\n" + `</p><p class="plain" dir="ltr">if a {` + "\n}\n" + `</p><p class="plain" dir="rtl">תודה</p>`
	if html.String() != want {
		t.Errorf("got  %q\nwant %q", html.String(), want)
	}
}

func TestEnglishThatQuotesHebrewOrArabicRunsFromTheLeft(t *testing.T) {
	for _, text := range []string{
		"Say **שלום עליכם** (hello).",
		"In Arabic, you say: صباح الخير يا صديقي.",
		"Here are some words that you will need:\n\n1. Hello: שלום\n2. Thanks: תודה\n3. Good morning: בוקר טוב",
		"Here are some words that you will need:\n\n| English | Hebrew |\n|-|-|\n| hello | שלום |\n| thanks | תודה רבה |",
	} {
		got := htmlOf(t, Complete, text)
		for _, tag := range []string{"p", "ol", "table"} {
			if strings.Contains(got, "<"+tag+` dir="rtl">`) {
				t.Errorf("%q becomes %s", text, got)
				break
			}
		}
	}
}
