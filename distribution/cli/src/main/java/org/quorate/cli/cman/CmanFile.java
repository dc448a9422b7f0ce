package org.quorate.cli.cman;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.quorate.input.IoErrors;
import org.quorate.input.LimitedInput;
import org.quorate.launcher.StartException;
import org.xml.sax.Attributes;
import org.xml.sax.Locator;
import org.xml.sax.SAXException;
import org.xml.sax.SAXParseException;
import org.xml.sax.ext.DefaultHandler2;
import org.xml.sax.helpers.LocatorImpl;

/** Parses a {@code cluster.conf} into elements with line numbers. */
final class CmanFile extends DefaultHandler2 {
    /** The tag of the element that stands for text between tags. */
    static final String TEXT = "#text";

    private static final int MAX_DEPTH = 100;
    private static final Pattern PLAIN_TEXT = Pattern.compile("(\\xEF\\xBB\\xBF)?\\s*+[!-~&&[^<]]");

    private final String place;
    private final Element document;
    private final Deque<Element> open = new ArrayDeque<>();
    private Locator locator = new LocatorImpl();

    /** The parser reports where a tag ends. A tag starts where the previous event ended. */
    private int previousLine;

    private CmanFile(String place) {
        this.place = place;
        document = new Element(place, "", 0, Map.of());
        open.push(document);
    }

    /** Returns the element {@code cluster}. */
    static Element read(String command, Path file) throws StartException {
        var place = command + ": " + file + ": ";
        var handler = new CmanFile(place);
        try {
            var factory = SAXParserFactory.newDefaultInstance();
            factory.setFeature(XMLConstants.FEATURE_SECURE_PROCESSING, true);
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            var parser = factory.newSAXParser();
            parser.setProperty("jdk.xml.maxElementDepth", Integer.toString(MAX_DEPTH));
            parser.setProperty("http://xml.org/sax/properties/lexical-handler", handler);
            var content = LimitedInput.bytes(file);
            requireXml(place, content);
            parser.parse(new ByteArrayInputStream(content), handler);
        } catch (SAXParseException e) {
            throw StartException.usage(
                    place + "line " + e.getLineNumber() + ": " + Element.quoted(String.valueOf(e.getMessage())));
        } catch (SAXException e) {
            throw StartException.usage(place + Element.quoted(String.valueOf(e.getMessage())));
        } catch (LimitedInput.TooLargeException e) {
            throw StartException.usage(place + e.getMessage() + "; check that it is the cluster.conf of cman");
        } catch (IOException e) {
            throw StartException.environment(place + IoErrors.describe(e));
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the XML parser of this JVM does not support secure processing", e);
        }
        var root = handler.document.children().getFirst();
        if (!root.tag().equals("cluster")) {
            throw StartException.usage(place + "found <" + Element.quoted(root.tag()) + ">, must begin with <cluster>");
        }
        return root;
    }

    /** Refuses a file of another format. Only ASCII is examined, so that the parser still decides about encodings. */
    private static void requireXml(String place, byte[] content) throws StartException {
        var text = new String(content, StandardCharsets.ISO_8859_1);
        if (PLAIN_TEXT.matcher(text).lookingAt() && !text.contains("<cluster")) {
            throw StartException.usage(place + "this is not a cman cluster.conf, which is XML and begins with <cluster>"
                    + (text.contains("totem") ? "; a corosync.conf needs no conversion" : ""));
        }
    }

    @Override
    public void setDocumentLocator(Locator documentLocator) {
        locator = documentLocator;
    }

    @Override
    public void startElement(String uri, String localName, String tag, Attributes attributes) {
        var values = new LinkedHashMap<String, String>();
        for (int i = 0; i < attributes.getLength(); i++) {
            values.put(attributes.getQName(i), attributes.getValue(i));
        }
        // White space before the root element causes no event.
        var element = new Element(place, tag, open.size() == 1 ? locator.getLineNumber() : previousLine, values);
        open.element().add(element);
        open.push(element);
        previousLine = locator.getLineNumber();
    }

    @Override
    public void endElement(String uri, String localName, String tag) {
        open.pop();
        previousLine = locator.getLineNumber();
    }

    @Override
    public void characters(char[] characters, int start, int length) {
        var text = new String(characters, start, length);
        var siblings = open.element().children();
        if (!text.isBlank() && (siblings.isEmpty() || !siblings.getLast().tag().equals(TEXT))) {
            long blankLines = text.chars()
                    .takeWhile(Character::isWhitespace)
                    .filter(next -> next == '\n')
                    .count();
            open.element().add(new Element(place, TEXT, previousLine + (int) blankLines, Map.of()));
        }
        previousLine = locator.getLineNumber();
    }

    @Override
    public void comment(char[] characters, int start, int length) {
        previousLine = locator.getLineNumber();
    }
}
