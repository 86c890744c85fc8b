package sidestep.adapter;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * The adapter for the guarantees (spec/guarantees.md). It turns each of the five lines into events
 * of {@link World}. Arguments: VERSION JARFOLDER…
 */
public final class Lines {
    /** An attempt can't begin before the moment 0. */
    private static final long START = 1_800_000_000_000L;

    private final World world;
    private final Random random = new Random(1);
    /** The client keeps the publish info if a route comes again. So each route gets a new topic. */
    private final Map<String, String> topics = new HashMap<>();
    private final List<String> brokers = new ArrayList<>();
    private int routes;

    private Lines(World world) {
        this.world = world;
    }

    public static void main(String[] arguments) throws Exception {
        File[] folders = Arrays.stream(arguments).skip(1).map(File::new).toArray(File[] ::new);
        Lines adapter = new Lines(new World(new Client(folders)));
        BufferedReader in =
                new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            adapter.execute(line.split(" "));
        }
        System.exit(0); // threads of the client would keep the process alive
    }

    private void execute(String[] words) throws ReflectiveOperationException {
        switch (words[0]) {
            case "case":
                world.begin(members("{latency_switch: %b}", words[1].equals("on")));
                Stubs.setNow(START);
                brokers.clear();
                routes = 0;
                break;
            case "route": route(words); break;
            case "update":
                world.step(
                        members("{do: observe, broker: %s, sent: %d, isolation: %b, reachable: %b}",
                                words[1], Stubs.now() - Long.parseLong(words[2]),
                                words[3].equals("1"), words[4].equals("1")));
                break;
            case "wait": Stubs.setNow(Stubs.now() + Long.parseLong(words[1])); break;
            default: System.out.println("sidestep: " + select(words[1], words[2]));
        }
    }

    private void route(String[] words) {
        List<String> queueDatas = new ArrayList<>();
        List<String> brokerDatas = new ArrayList<>();
        for (int i = 2; i < words.length; i += 2) {
            queueDatas.add(String.format(
                    "{brokerName: %s, readQueueNums: %s, writeQueueNums: %2$s, perm: 6}", words[i],
                    words[i + 1]));
            brokerDatas.add(
                    String.format("{brokerName: %s, brokerAddrs: {0: '127.0.0.1:1'}}", words[i]));
            if (!brokers.contains(words[i])) {
                brokers.add(words[i]);
            }
        }
        topics.put(words[1], words[1] + ++routes);
        world.step(members("{do: route, topic: %s, route: {queueDatas: %s, brokerDatas: %s}}",
                topics.get(words[1]), queueDatas, brokerDatas));
    }

    private String select(String topic, String last) {
        // A selection may start two counters, and shuffle once. They start far from their overflow.
        while (Stubs.randomNumbersLeft() < 2) {
            Stubs.addRandomNumber(random.nextInt(1 << 30));
        }
        Collections.shuffle(brokers, random);
        Stubs.setShuffle(brokers);

        JsonObject event = new JsonObject();
        event.addProperty("do", "select");
        event.addProperty("topic", topics.get(topic));
        if (!last.equals("-")) {
            event.addProperty("last", last);
            event.addProperty("reset", true); // as in the synchronous send
        }
        JsonObject outcome = world.step(Members.root(event));
        JsonArray queue = outcome.getAsJsonArray("queue");
        return queue == null ? outcome.toString() : queue.get(0).getAsString() + "/" + queue.get(1);
    }

    /** Gson accepts JSON without quotes. */
    private static Members members(String format, Object... values) {
        return Members.root(JsonParser.parseString(String.format(format, values)));
    }
}
