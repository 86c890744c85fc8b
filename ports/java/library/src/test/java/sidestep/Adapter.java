package sidestep;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets `sidestep conform` drive the rule of the library. Spec:
 * spec/adapter.md.
 */
public final class Adapter {
    private static final Gson GSON = new GsonBuilder().serializeNulls().create();

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(System.out, true, "UTF-8");
        System.setOut(System.err); // the client may print warnings
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            JsonObject request = JsonParser.parseString(line).getAsJsonObject();
            out.println(GSON.toJson(request.has("hello") ? hello(request.getAsJsonObject("hello"))
                                                         : batch(request)));
        }
    }

    private static Object hello(JsonObject asked) {
        if (asked.has("rule") && !asked.get("rule").getAsString().equals("strict"))
            return object("error", "only strict is supported");
        return object("hello",
                object("protocol", 1, "name", "sidestep Java library", "version", "1", "rule",
                        "strict", "edition", Rule.EDITION, "exposes",
                        Arrays.asList("queues", "cursor", "items"), "events",
                        "clock entropy cursor switch route select observe remove pick detect state"
                                .split(" "),
                        "lacks", Arrays.asList("route_conversion", "validation")));
    }

    private static Object batch(JsonObject request) {
        List<Object> results = new ArrayList<>();
        for (JsonElement one : request.getAsJsonArray("batch")) {
            try {
                results.add(object("outcomes", Play.outcomesOf(one.getAsJsonObject())));
            } catch (RuntimeException e) {
                results.add(object("error", e + " at " + Arrays.toString(e.getStackTrace())));
            }
        }
        return object("batch", results);
    }

    /** A JSON object, from names and values in turn. */
    static Map<String, Object> object(Object... members) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < members.length; i += 2) object.put((String) members[i], members[i + 1]);
        return object;
    }
}
