package site_test

import (
	"example.com/myapp/features/chat"
	"example.com/myapp/features/notes"
	"example.com/myapp/internal/site"
)

func init() { site.SetFeaturesOfMain(chat.Feature, notes.Feature) }
