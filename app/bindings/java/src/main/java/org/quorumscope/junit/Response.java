package org.quorumscope.junit;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The scalar fields and nested objects of one line of JSON output. A JSON library could conflict with the version that
 * the code under test uses.
 */
final class Response {
    private static final String STRING = "\"((?:[^\"\\\\]++|\\\\.)*+)\"";
    private static final Pattern TOKEN = Pattern.compile("[{}]|" + STRING + "(?:\\s*:\\s*(?:" + STRING + "|([-\\w]+|\\[\\])))?");
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

    private final Map<String, String> fields = new HashMap<>();
    final List<Response> children = new ArrayList<>();

    /** The line must start with an opening brace. */
    Response(String line) {
        this(TOKEN.matcher(line.substring(1)));
    }

    private Response(Matcher token) {
        while (token.find() && !token.group().equals("}")) {
            if (token.group().equals("{")) {
                children.add(new Response(token));
            } else if (token.group(2) != null) {
                fields.put(token.group(1), unescape(token.group(2)));
            } else if (token.group(3) != null && !token.group(3).equals("null")) {
                fields.put(token.group(1), token.group(3));
            }
        }
    }

    /** Returns a field as text, or null if the field is null or missing. */
    String get(String key) {
        return fields.get(key);
    }

    OptionalInt getInt(String key) {
        return get(key) == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(get(key)));
    }

    /** Returns true unless the field is an empty array. The elements of an array of strings are not available. */
    boolean hasElements(String key) {
        return !"[]".equals(get(key));
    }

    private static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(escape -> Matcher.quoteReplacement(String.valueOf(
                escape.group(1) != null
                        ? (char) Integer.parseInt(escape.group(1), 16)
                        : "\b\f\n\r\t\"\\/".charAt("bfnrt\"\\/".indexOf(escape.group(2))))));
    }
}
