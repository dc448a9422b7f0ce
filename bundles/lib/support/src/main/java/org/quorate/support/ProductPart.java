package org.quorate.support;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies an installed bundle as a part of a product. It is stored in the bundle's location, because the JAR file must stay unchanged.
 *
 * @param head the location of the generated bundle that represents the product
 * @param product the name of the product
 * @param index the position in the product's list of bundles
 * @param features the features that a node needs in order to run the bundle
 */
public record ProductPart(String head, String product, int index, List<String> features) {
    /** The manifest header that marks the head of a product. It lists the parts that are not libraries. */
    public static final String HEADER = "Quorate-Product";

    private static final Pattern LOCATION = Pattern.compile("(plugin:[^/]+)/([^/]+)/(\\d{1,9})/([^/]*)");

    /** Parses the location of a bundle. Returns empty for a head, and for a bundle outside any product. */
    public static Optional<ProductPart> at(String location) {
        var match = LOCATION.matcher(location);
        if (!match.matches()) {
            return Optional.empty();
        }
        var features = match.group(4).isEmpty()
                ? List.<String>of()
                : List.of(match.group(4).split(",", -1));
        return Optional.of(new ProductPart(match.group(1), match.group(2), Integer.parseInt(match.group(3)), features));
    }

    /** Returns the location of the bundle. */
    public String location() {
        return head + "/" + product + "/" + index + "/" + String.join(",", features);
    }
}
