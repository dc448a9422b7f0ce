package org.quorate.shell.corosync;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.quorate.config.cmap.CmapValue;
import org.quorate.input.LimitedInput;
import org.quorate.spi.command.CommandFailedException;

/** What is to become of a key, or of several. */
sealed interface KeySetting {
    String key();

    /** How the message begins if it is refused, as with corosync. */
    default String failure() {
        return "Can't delete key " + key();
    }

    record Delete(String key) implements KeySetting {}

    /** @param key with which those begin that are deleted */
    record DeletePrefix(String key) implements KeySetting {}

    record Set(String key, CmapValue value) implements KeySetting {
        @Override
        public String failure() {
            return "Failed to set key " + key;
        }
    }

    /** Of key, type and value; that of bytes is the name of a file, or {@code -} for the input. */
    static Set of(List<String> words, InputStream input) throws CommandFailedException {
        var type = words.get(1);
        return new Set(
                words.getFirst(),
                type.equals("bin") ? Values.bytes(words.get(2), input) : Values.of(type, words.get(2)));
    }

    /** All lines of a file, as {@code corosync-cmapctl(8)} has it. If one is wrong, none counts. */
    static List<KeySetting> ofFile(Path file) throws CommandFailedException {
        List<String> lines;
        try {
            lines = LimitedInput.text(file).lines().toList();
        } catch (LimitedInput.TooLargeException e) {
            throw new CommandFailedException(file + " is " + e.getMessage() + "; split it");
        } catch (IOException e) {
            throw new CommandFailedException("Couldn't open file " + file + "; give one that this node can read");
        }
        var settings = new ArrayList<KeySetting>();
        for (var line : lines) {
            var words = List.of(line.strip().split("\\s+"));
            var key = words.getFirst();
            if (key.startsWith("^^")) {
                settings.add(new DeletePrefix(key.substring(2)));
            } else if (key.startsWith("^")) {
                settings.add(new Delete(key.substring(1)));
            } else if (!key.isEmpty() && !key.startsWith("#")) {
                if (words.size() < 3) {
                    throw new CommandFailedException("Both type and value for key " + key + " are required");
                }
                settings.add(of(words, InputStream.nullInputStream()));
            }
        }
        return settings;
    }

    /** Words for values, with what corosync says of wrong ones. */
    final class Values {
        private static final Pattern INTEGER = Pattern.compile("([iu])(8|16|32|64)");

        private Values() {}

        private static CmapValue of(String type, String text) throws CommandFailedException {
            var integer = INTEGER.matcher(type);
            if (integer.matches()) {
                return new CmapValue(
                        type, integer(text, type, integer.group(1).equals("i"), Integer.parseInt(integer.group(2))));
            }
            return switch (type) {
                case "str" -> new CmapValue(type, text);
                case "flt", "dbl" -> new CmapValue(type, String.format(Locale.ROOT, "%f", fraction(type, text)));
                default -> throw new CommandFailedException("Unknown type " + type);
            };
        }

        private static String integer(String text, String type, boolean signed, int bits)
                throws CommandFailedException {
            if (!text.matches("[-+]?[0-9]{1,30}")) {
                throw new CommandFailedException(text + " is not valid " + type + " type value");
            }
            var number = new BigInteger(text);
            if (signed ? number.bitLength() >= bits : number.signum() < 0 || number.bitLength() > bits) {
                throw new CommandFailedException(text + " is not valid " + type + " integer");
            }
            return number.toString();
        }

        private static double fraction(String type, String text) throws CommandFailedException {
            try {
                return Double.parseDouble(text);
            } catch (NumberFormatException e) {
                throw new CommandFailedException(text + " is not valid " + type + " type value");
            }
        }

        private static CmapValue bytes(String file, InputStream input) throws CommandFailedException {
            try {
                return CmapValue.bin(
                        file.equals("-") ? new LimitedInput(input).readAllBytes() : LimitedInput.bytes(Path.of(file)));
            } catch (LimitedInput.TooLargeException e) {
                throw new CommandFailedException("input file " + file + " is " + e.getMessage());
            } catch (IOException e) {
                throw new CommandFailedException(
                        "Can't open input file " + file + "; give one that this node can read");
            }
        }
    }
}
