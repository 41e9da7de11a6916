// Package rows tests the workflows of rows on processes that are killed, and measures what they add to a write.
package rows
