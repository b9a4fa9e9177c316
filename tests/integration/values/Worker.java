import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.*;
import org.apache.kafka.connect.runtime.*;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.isolation.Plugins.ClassLoaderUsage;
import org.apache.kafka.connect.source.*;
import org.apache.kafka.connect.storage.*;
import org.apache.kafka.connect.util.ConnectorTaskId;

/**
 * Runs a source connector without brokers. Kafka Connect's own classes find and configure the plugins; messages and offsets stay in
 * memory. The arguments are the worker's properties file and the port on which connector.ts controls it.
 */
@SuppressWarnings({"unchecked", "deprecation"})
public class Worker {
  public record Message(String topic, String key, String value, List<String> headers) {}

  static final ObjectMapper json = new ObjectMapper();
  static final LinkedBlockingQueue<Message> messages = new LinkedBlockingQueue<>();
  static final Map<Object, Map<String, Object>> offsets = new ConcurrentHashMap<>();
  static Plugins plugins;
  static WorkerConfig worker;
  static Thread running;
  static volatile boolean isStopping;
  static volatile String failure = "";

  public static void main(String[] args) throws IOException {
    var properties = Utils.propsToStringMap(Utils.loadProps(args[0]));
    plugins = new Plugins(properties);
    plugins.compareAndSwapWithDelegatingLoader();
    worker = new DistributedConfig(properties);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(args[1])), 0);
    server.createContext("/", Worker::answer);
    server.start();
    System.out.println("The worker listens");
  }

  /** Every answer has the messages since the last one, and the stack trace at which the task has failed. */
  static void answer(HttpExchange exchange) throws IOException {
    switch (exchange.getRequestURI().getPath()) {
      case "/start" -> start(json.readValue(exchange.getRequestBody(), Map.class));
      case "/stop" -> stop();
      case "/forget" -> offsets.clear();
    }
    var trace = failure;
    var taken = new ArrayList<Message>();
    messages.drainTo(taken);
    exchange.sendResponseHeaders(200, 0);
    json.writeValue(exchange.getResponseBody(), Map.of("messages", taken, "failure", trace));
  }

  static void start(Map<String, String> config) {
    isStopping = false;
    running = new Thread(() -> {
      try {
        run(resolved(config));
      } catch (Throwable error) {
        failure = Utils.stackTrace(error);
      }
    });
    running.start();
  }

  static void stop() throws IOException {
    isStopping = true;
    try {
      if (running != null) running.join();
    } catch (InterruptedException error) {
      throw new IOException(error);
    }
    failure = "";
  }

  static Map<String, String> resolved(Map<String, String> config) {
    var providers = new HashMap<String, ConfigProvider>();
    for (var name : worker.getList("config.providers"))
      providers.put(name, plugins.newConfigProvider(worker, "config.providers." + name, ClassLoaderUsage.PLUGINS));
    return new ConfigTransformer(providers).transform(config).data();
  }

  static void run(Map<String, String> properties) throws Exception {
    var connector = plugins.newConnector(properties.get("connector.class"));
    Thread.currentThread().setContextClassLoader(connector.getClass().getClassLoader());
    var config = new ConnectorConfig(plugins, properties);
    var stages = transformations(config);
    var keys = converter(config, "key.converter");
    var values = converter(config, "value.converter");
    var task = (SourceTask) plugins.newTask(connector.taskClass());
    task.initialize(context(properties));
    try {
      task.start(properties);
      while (!isStopping) {
        var records = poll(task);
        for (var original : records) {
          var record = original;
          for (var stage : stages) record = stage.apply(record);
          var key = keys.fromConnectData(record.topic(), record.keySchema(), record.key());
          var value = values.fromConnectData(record.topic(), record.valueSchema(), record.value());
          var headers = new ArrayList<String>();
          record.headers().forEach(header -> headers.add(header.key()));
          messages.add(new Message(record.topic(), text(key), text(value), headers));
          offsets.put(record.sourcePartition(), (Map<String, Object>) record.sourceOffset());
          task.commitRecord(original, null);
        }
        if (!records.isEmpty()) commit(task);
      }
    } finally {
      task.stop();
    }
  }

  static List<SourceRecord> poll(SourceTask task) throws InterruptedException {
    try {
      return Objects.requireNonNullElse(task.poll(), List.of());
    } catch (RetriableException error) {
      // Kafka Connect also logs it and polls again, which lets Debezium restart itself.
      error.printStackTrace();
      return List.of();
    }
  }

  static void commit(SourceTask task) throws InterruptedException {
    try {
      task.commit();
    } catch (ConnectException error) {
      // Kafka Connect only logs this too. It happens when PostgreSQL has ended the stream.
      error.printStackTrace();
    }
  }

  static Converter converter(ConnectorConfig config, String property) {
    var own = plugins.newConverter(config, property, ClassLoaderUsage.CURRENT_CLASSLOADER);
    return own != null ? own : plugins.newConverter(worker, property, ClassLoaderUsage.PLUGINS);
  }

  /** The method has parameters from Kafka 4.1 on. */
  static List<TransformationStage<SourceRecord>> transformations(ConnectorConfig config) throws Exception {
    var method = Arrays.stream(ConnectorConfig.class.getMethods())
        .filter(each -> each.getName().equals("transformationStages")).findFirst().orElseThrow();
    return (List<TransformationStage<SourceRecord>>) (method.getParameterCount() == 0
        ? method.invoke(config)
        : method.invoke(config, plugins, new ConnectorTaskId("test", 0), new ConnectMetrics("test", worker, Time.SYSTEM, "test")));
  }

  /** A proxy, because the interface has other methods in Kafka 4 than in Kafka 3. */
  static SourceTaskContext context(Map<String, String> properties) {
    var reader = new OffsetStorageReader() {
      public <T> Map<String, Object> offset(Map<String, T> partition) {
        return offsets.get(partition);
      }

      public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        var found = new HashMap<Map<String, T>, Map<String, Object>>();
        partitions.forEach(partition -> found.put(partition, offset(partition)));
        return found;
      }
    };
    var answers = Map.of("configs", properties, "offsetStorageReader", reader);
    return (SourceTaskContext) Proxy.newProxyInstance(
        Worker.class.getClassLoader(), new Class<?>[] {SourceTaskContext.class}, (proxy, method, args) -> answers.get(method.getName()));
  }

  static String text(byte[] bytes) {
    return bytes == null ? null : Utils.utf8(bytes);
  }
}
