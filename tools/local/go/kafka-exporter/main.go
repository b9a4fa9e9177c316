// The exporter of Kafka's metrics. The Go module is a copy that Grafana Labs maintains, and names three metrics otherwise than
// the image, from which it was taken: they get the image's names.
package main

import (
	"net/http"
	"os"

	"github.com/alecthomas/kingpin/v2"
	"github.com/go-kit/log"
	"github.com/grafana/kafka_exporter/exporter"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promhttp"
	dto "github.com/prometheus/client_model/go"
)

var names = map[string]string{
	"kafka_consumergroup_uncommitted_offsets":     "kafka_consumergroup_lag",
	"kafka_consumergroup_uncommitted_offsets_sum": "kafka_consumergroup_lag_sum",
}

func main() {
	options := exporter.Options{MetadataRefreshInterval: "30s", OffsetShowAll: true, TopicWorkers: 100, MaxOffsets: 1000}
	kingpin.Flag("kafka.server", "Address (host:port) of a broker.").Required().StringsVar(&options.Uri)
	kingpin.Flag("kafka.version", "Version of the protocol.").Default("2.0.0").StringVar(&options.KafkaVersion)
	kingpin.Flag("tls.enabled", "Connect with TLS.").BoolVar(&options.UseTLS)
	kingpin.Flag("tls.ca-file", "The CA of the brokers.").StringVar(&options.TlsCAFile)
	kingpin.Parse()

	logger := log.NewLogfmtLogger(log.NewSyncWriter(os.Stderr))
	collector, err := exporter.New(logger, options, ".*", "^$", ".*", "^$")
	kingpin.FatalIfError(err, "cannot connect")
	registry := prometheus.NewRegistry()
	registry.MustRegister(collector)
	renamed := prometheus.GathererFunc(func() ([]*dto.MetricFamily, error) {
		families, err := registry.Gather()
		for _, family := range families {
			if name, ok := names[family.GetName()]; ok {
				family.Name = &name
			}
		}
		return families, err
	})
	http.Handle("/metrics", promhttp.HandlerFor(renamed, promhttp.HandlerOpts{}))
	kingpin.FatalIfError(http.ListenAndServe(":9308", nil), "cannot listen")
}
