package shop;

import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;

/** A bean that the shared objects use. In a real shop it would ask a database. */
@ConfigurationProperties("shop")
record Prices(Map<String, Long> cents) {
  long of(String sku) {
    Long price = cents.get(sku);
    if (price == null) {
      throw new NotFound("the shop sells only " + cents.keySet());
    }
    return price;
  }
}
