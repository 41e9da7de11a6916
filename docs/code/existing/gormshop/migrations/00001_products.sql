-- +goose Up
CREATE TABLE products (code varchar(40) PRIMARY KEY, stock integer NOT NULL);
CREATE TABLE sales (code varchar(40) NOT NULL, quantity integer NOT NULL, created_at timestamp NOT NULL);

-- +goose Down
DROP TABLE sales;
DROP TABLE products;
