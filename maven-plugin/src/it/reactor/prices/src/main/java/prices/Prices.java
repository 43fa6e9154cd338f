package prices;

public final class Prices {
  private Prices() {}

  public static int discount(int quantity) {
    return quantity >= 10 ? 5 : 0;
  }
}
