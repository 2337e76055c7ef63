# Summaries of the sources that api-forms.yaml cites, each with its page or source file.
- id: "UP:FORM-01"
  words: "Objects in a list have neither kind nor apiVersion: in Go's types only the list has them."
  page: "https://github.com/kubernetes/apimachinery/blob/v0.37.2/pkg/runtime/serializer/json/collections.go"
- id: "UP:FORM-02"
  words: JSON contains fields without omitempty, and structs, even when they are unset.
  page: "https://github.com/kubernetes/api/blob/v0.37.2/core/v1/types.go, the json tags"
- id: "UP:FORM-03"
  words: Built-in kinds are served as protobuf, in a runtime.Unknown envelope after the prefix k8s\0.
  page: "https://kubernetes.io/docs/reference/using-api/api-concepts/#protobuf-encoding; https://github.com/kubernetes/apimachinery/blob/v0.35.0/pkg/runtime/serializer/protobuf/protobuf.go (Serializer.Encode)"
- id: "UP:FORM-04"
  words: In a watch, each event is a WatchEvent after its length in four bytes, with the object in an envelope.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/watch.go, HandleHTTP"
- id: "UP:FORM-05"
  words: An error is a Status in the encoding that the client accepts, or in JSON if none is supported.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/responsewriters/writers.go, ErrorNegotiated"
- id: "UP:FORM-06"
  words: The supported type with the highest quality value is used, wildcards last; unsupported types are skipped.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/negotiation/negotiate.go, NegotiateMediaTypeOptions"
- id: "UP:FORM-07"
  words: Metadata of an object are a PartialObjectMetadata, those of a list a PartialObjectMetadataList; they are not interchangeable.
  page: "https://github.com/kubernetes/apiserver/blob/v0.37.2/pkg/endpoints/handlers/response.go, asPartialObjectMetadata and asPartialObjectMetadataList"
