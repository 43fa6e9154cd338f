package shop;

import prices.Prices;

public final class Shop {
  public String label(int quantity) {
    return Prices.discount(quantity) > 0 ? "reduced" : "regular";
  }
}
