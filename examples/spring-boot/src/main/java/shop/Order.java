package shop;

public record Order(long number, String sku, long cents) {}
