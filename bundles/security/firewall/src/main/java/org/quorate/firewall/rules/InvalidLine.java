package org.quorate.firewall.rules;

/** Reports why a line of a firewall file is skipped. */
final class InvalidLine extends Exception {
    private static final long serialVersionUID = 1L;

    private String field = "";

    /** Reads one field of a line. */
    interface Reader<T> {
        T read() throws InvalidLine;
    }

    InvalidLine(String problem, String remedy) {
        super(problem + "; " + remedy, null, false, false);
    }

    /** Runs a reader, and attributes its failure to a field. */
    static <T> T reading(String field, Reader<T> reader) throws InvalidLine {
        try {
            return reader.read();
        } catch (InvalidLine e) {
            throw e.in(field);
        }
    }

    /** Names the field that has the invalid value. */
    InvalidLine in(String name) {
        field = name;
        return this;
    }

    String field() {
        return field;
    }
}
