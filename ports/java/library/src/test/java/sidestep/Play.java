package sidestep;

import static sidestep.Adapter.object;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.rocketmq.client.impl.factory.MQClientInstance;
import org.apache.rocketmq.client.impl.producer.TopicPublishInfo;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.protocol.route.BrokerData;
import org.apache.rocketmq.remoting.protocol.route.TopicRouteData;
import org.apache.rocketmq.remoting.rpc.ClientMetadata;
import sidestep.FaultItem.Result;

/**
 * Plays the events of one case on Rule. As in the producer, the client 5.x makes the
 * queue lists.
 */
final class Play {
    private static final long TIME_LIMIT = 1L << 61;
    private static final Gson GSON = new Gson();

    private final Deque<Integer> randomNumbers = new ArrayDeque<>();
    private final Rule rule = new Rule(() -> randomNumbers.isEmpty() ? 0 : randomNumbers.remove());
    private final Map<String, Object> lastRoutes = new HashMap<>();
    private long now;
    private JsonObject event;

    static List<Object> outcomesOf(JsonObject oneCase) {
        Play play = new Play();
        boolean valid = true;
        try {
            JsonObject settings = oneCase.getAsJsonObject("settings");
            if (settings != null && settings.has("tolerance"))
                play.rule.setTolerance(settings.get("tolerance").getAsLong());
        } catch (IllegalArgumentException e) {
            valid = false;
        }
        List<Object> outcomes = new ArrayList<>();
        for (JsonElement event : oneCase.getAsJsonArray("events")) {
            play.event = event.getAsJsonObject();
            outcomes.add(valid ? play.outcome() : bad("tolerance"));
        }
        return outcomes;
    }

    private Object outcome() {
        if (number("slot", 0) < 0) return bad("slot");
        switch (text("do")) {
            case "clock":
                if (!isMoment("now")) return bad("now");
                now = number("now", 0);
                return object();
            case "entropy":
                texts("random_numbers")
                        .forEach(randomNumber -> randomNumbers.add(Integer.valueOf(randomNumber)));
                return object();
            case "cursor":
                if (has("topic")) rule.topic(text("topic")).cursor = (int) number("value", 0);
                return object();
            case "remove": rule.items.remove(text("broker")); return object();
            case "switch": return object();
            case "pick": return object("none", true);
            case "detect": return object("probed", new String[0], "removed", new String[0]);
            case "route": return route();
            case "select": return select();
            case "observe": return observe();
            case "state": return state();
            default: throw new IllegalArgumentException("there is no event " + text("do"));
        }
    }

    private Object route() {
        if (flag("for_send")) return bad("slot"); // no send is waiting
        if (has("route") == has("failure")) return bad("route");
        return has("route") ? publish(text("topic")) : object();
    }

    private Object publish(String name) {
        TopicRouteData route =
                TopicRouteData.fromJson(event.get("route").toString(), TopicRouteData.class);
        if (has("default_queue_nums")) {
            route.getQueueDatas().forEach(data
                    -> data.setWriteQueueNums((int) Math.min(
                            number("default_queue_nums", 0), data.getReadQueueNums())));
        }
        TopicPublishInfo info = MQClientInstance.topicRouteData2TopicPublishInfo(name, route);
        Map<MessageQueue, String> owners =
                ClientMetadata.topicRouteData2EndpointsForStaticTopic(name, route);
        Function<MessageQueue, String> owner = queue -> {
            String broker = owners.get(queue);
            return broker == null || broker.startsWith("__syslo") ? queue.getBrokerName() : broker;
        };
        List<MessageQueue> queues = info.getMessageQueueList();
        rule.topic(name).setQueues(queues, owner);
        rule.setMembers(rule.topic(name),
                route.getBrokerDatas()
                        .stream()
                        .map(BrokerData::getBrokerName)
                        .collect(Collectors.toSet()));
        Object summary = Arrays.asList(queues,
                queues.stream().map(owner).collect(Collectors.toList()), info.isOrderTopic());
        return object("queues", shown(queues), "order", info.isOrderTopic(), "changed",
                !summary.equals(lastRoutes.put(name, summary)));
    }

    private Object select() {
        Topic topic = rule.topic(text("topic"));
        Topic.Place place = rule.select(topic, texts("tried"), texts("refused"), now);
        return place == null ? object("none", true) : object("queue", shown(place.queue));
    }

    private Object observe() {
        if (!has("broker")) return bad("slot"); // no send is waiting
        if (!isMoment("sent")) return bad("sent");
        long sent = number("sent", 0);
        FaultItem item = rule.item(text("broker"));
        item.start(sent, rule.selections);
        item.expectAnswer(sent);
        if (!text("what").equals("handed_off"))
            item.record(result(), FaultItem.span(sent, now), now);
        return object();
    }

    /** [ST-2] */
    private Result result() {
        int code = (int) number("code", 0);
        switch (text("what")) {
            case "answer": return code == 0 ? Result.STORED : Result.UNSAFE;
            case "broker_error": return Results.ofErrorCode(code);
            case "connect_refused": return Result.REFUSED;
            case "connect_timed_out":
            case "name_not_resolved":
            case "send_failed": return Result.UNREACHED;
            case "undecodable":
            case "closed_fresh": return Result.FAILED;
            case "silent":
            case "interrupted":
            case "cancelled": return Result.UNANSWERED;
            default: return Result.NEUTRAL;
        }
    }

    private Object state() {
        Map<String, Object> topics = object(), items = object();
        rule.topics.forEach(
                (name, topic)
                        -> topics.put(name,
                                object("queues", shown(topic.queues), "cursors",
                                        topic.cursor == null ? object()
                                                             : object("0", topic.cursor))));
        rule.items.forEach((broker, item) -> {
            if (item.last == null && item.silentSince == FaultItem.NEVER) return;
            boolean isolated = rule.topics.values().stream().anyMatch(topic
                    -> topic.brokers.contains(broker)
                            && item.isolated(rule.threshold(topic, now), now, rule.selections));
            items.put(broker,
                    object("until", null, "latency", item.currentCost(now), "next_check", 0,
                            "reachable", !item.failing(), "available", !isolated));
        });
        return object("topics", topics, "items", items);
    }

    // ---- outcomes ----

    private static Object shown(MessageQueue queue) {
        return Arrays.asList(queue.getBrokerName(), queue.getQueueId());
    }

    private static Object shown(List<MessageQueue> queues) {
        return queues.stream().map(Play::shown).collect(Collectors.toList());
    }

    private static Object bad(String part) {
        return object("fault", "bad_event", "part", part);
    }

    // ---- members of the event ----

    private boolean has(String member) {
        return event.has(member) && !event.get(member).isJsonNull();
    }

    private String text(String member) {
        return event.get(member).getAsString();
    }

    private List<String> texts(String member) {
        return has(member) ? Arrays.asList(GSON.fromJson(event.get(member), String[].class))
                           : new ArrayList<>();
    }

    private boolean flag(String member) {
        return has(member) && event.get(member).getAsBoolean();
    }

    private long number(String member, long otherwise) {
        return has(member) ? event.get(member).getAsLong() : otherwise;
    }

    private boolean isMoment(String member) {
        return number(member, 0) >= 0 && number(member, 0) < TIME_LIMIT;
    }
}
