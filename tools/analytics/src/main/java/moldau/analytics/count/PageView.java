package moldau.analytics.count;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Locale;
import moldau.client.common.errors.SerializationException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/// Somebody opened a page, or caused a custom event on it. In the topic it is JSON, and the key is the visitor.
/// A text that is not known is empty.
///
/// @param atMs when it happened; 0 stands for the timestamp of the record
/// @param step the name of a custom event, such as `Paid`; empty if the page was only viewed
/// @param cents the revenue of a custom event; negative for a refund
/// @param isBot whether a program read the page
/// @param isFromLog whether it is a line of an access log, which the script may have reported too
public record PageView(String site, long atMs, String page, String step, long cents, Origin origin, Profile profile,
        boolean isBot, boolean isFromLog) {
    /// Longer texts are cut, so that no sender decides how much memory a page view takes.
    public static final int TEXT_LENGTH_MAX = 300;
    /// The largest revenue or refund of one event. Sums of such amounts do not overflow.
    public static final long CENTS_MAX = 100_000_000_000L;
    /// The start of the year 2200. A later time is a mistake, such as microseconds.
    static final long AT_MS_MAX = 7_258_118_400_000L;
    private static final JsonFactory JSON = new JsonFactory();

    /// How the visitor found the page: the referring host or `utm_source`, `utm_medium` and `utm_campaign`.
    public record Origin(String source, String medium, String campaign) {
        public static final Origin DIRECT = new Origin("", "", "");

        public Origin {
            source = cut(source);
            medium = cut(medium);
            campaign = cut(campaign);
        }
    }

    /// @param country an ISO 3166 code of two letters
    /// @param device `Phone`, `Tablet` or `Computer`
    public record Profile(String country, String device, String browser, String system) {
        public Profile {
            country = cut(country);
            device = cut(device);
            browser = cut(browser);
            system = cut(system);
        }
    }

    public PageView {
        site = cut(site);
        page = cut(page);
        step = cut(step);
    }

    public PageView(String site, long atMs, String page, String step, long cents, Origin origin, Profile profile,
            boolean isBot) {
        this(site, atMs, page, step, cents, origin, profile, isBot, false);
    }

    static String cut(String text) {
        if (text.length() <= TEXT_LENGTH_MAX) return text;
        boolean splitsPair = Character.isHighSurrogate(text.charAt(TEXT_LENGTH_MAX - 1));
        return text.substring(0, splitsPair ? TEXT_LENGTH_MAX - 1 : TEXT_LENGTH_MAX);
    }

    public boolean isCustomEvent() {
        return !step.isEmpty();
    }

    PageView on(String otherSite) {
        return new PageView(otherSite, atMs, page, step, cents, origin, profile, isBot, isFromLog);
    }

    PageView at(long ms) {
        return new PageView(site, ms, page, step, cents, origin, profile, isBot, isFromLog);
    }

    public PageView fromLog() {
        return new PageView(site, atMs, page, step, cents, origin, profile, isBot, true);
    }

    public byte[] json() {
        var bytes = new ByteArrayOutputStream(192);
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
            json.writeStartObject();
            write(json, "page", page);
            write(json, "source", origin.source);
            write(json, "medium", origin.medium);
            write(json, "campaign", origin.campaign);
            write(json, "country", profile.country);
            write(json, "device", profile.device);
            write(json, "browser", profile.browser);
            write(json, "system", profile.system);
            write(json, "step", step);
            if (cents != 0) json.writeNumberProperty("cents", cents);
            if (isBot) json.writeBooleanProperty("bot", true);
            if (isFromLog) json.writeBooleanProperty("log", true);
            write(json, "site", site);
            if (atMs != 0) json.writeNumberProperty("at", atMs);
            json.writeEndObject();
        }
        return bytes.toByteArray();
    }

    private static void write(JsonGenerator json, String name, String text) {
        if (!text.isEmpty()) json.writeStringProperty(name, text);
    }

    /// @param defaultSite the site of a page view that names none
    /// @throws SerializationException if the bytes are no page view
    public static PageView parse(byte[] bytes, String defaultSite) {
        var texts = new HashMap<String, String>();
        long atMs = 0;
        long cents = 0;
        boolean isBot = false;
        boolean isFromLog = false;
        try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), bytes)) {
            if (json.nextToken() != JsonToken.START_OBJECT) throw new SerializationException("expected a JSON object");
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String name = json.currentName();
                if (json.nextToken() == JsonToken.VALUE_NULL) continue;
                switch (name) {
                    case "at" -> atMs = number(json, 0, AT_MS_MAX);
                    case "cents" -> cents = number(json, -CENTS_MAX, CENTS_MAX);
                    case "bot" -> isBot = json.getBooleanValue();
                    case "log" -> isFromLog = json.skipChildren().currentToken() == JsonToken.VALUE_TRUE;
                    case "site", "page", "step", "source", "medium", "campaign", "country", "device", "browser",
                         "system" -> texts.put(name, text(json));
                    default -> json.skipChildren();
                }
            }
            if (json.nextToken() != null) throw new SerializationException("expected only one JSON object");
        } catch (JacksonException e) {
            throw new SerializationException("invalid JSON: " + e.getOriginalMessage(), e);
        }
        String page = texts.getOrDefault("page", "");
        if (page.isEmpty()) throw new SerializationException("a page view must have the field page");
        var origin = new Origin(texts.getOrDefault("source", ""), texts.getOrDefault("medium", ""),
                texts.getOrDefault("campaign", ""));
        var profile = new Profile(texts.getOrDefault("country", "").toUpperCase(Locale.ROOT),
                texts.getOrDefault("device", ""), texts.getOrDefault("browser", ""), texts.getOrDefault("system", ""));
        return new PageView(texts.getOrDefault("site", defaultSite).toLowerCase(Locale.ROOT), atMs, page,
                texts.getOrDefault("step", ""), cents, origin, profile, isBot, isFromLog);
    }

    private static String text(JsonParser json) {
        if (json.currentToken().isScalarValue()) return json.getString();
        throw new SerializationException("the field " + json.currentName() + " must be a string");
    }

    private static long number(JsonParser json, long least, long most) {
        long number = json.currentToken() == JsonToken.VALUE_NUMBER_INT ? json.getLongValue() : Long.MIN_VALUE;
        if (number >= least && number <= most) return number;
        throw new SerializationException("the field " + json.currentName() + " must be an integer from " + least
                + " to " + most);
    }
}
