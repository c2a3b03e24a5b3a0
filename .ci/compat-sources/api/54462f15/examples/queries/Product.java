package queries;

import io.kay.annotation.*;
import io.kay.index.Index;
import java.util.Set;

@ActorType
public class Product {
    public record Offer(String sku, int cents) {}

    @Key private String sku;
    private int cents;
    @Index private String barcode = "";
    private Set<String> tags;

    public void reprice(int cents) { this.cents = cents; }
}
