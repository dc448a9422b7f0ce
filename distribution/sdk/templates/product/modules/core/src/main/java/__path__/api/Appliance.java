package __package__.api;

/** The service that the product's other bundles use. */
public interface Appliance {
    /** Returns the state that the appliance reports to this node, or why it is unknown. Blocks. */
    String state() throws InterruptedException;
}
