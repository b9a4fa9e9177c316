# Lets the other nodes of its zone use a new volume. When the volumes are made, only worker-3 is in zone-b.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata:
  name: two-zones
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
      - { apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [persistentvolumes] }
  matchConditions:
    - { name: bound-to-nodes, expression: has(object.spec.nodeAffinity) }
  mutations:
    - patchType: JSONPatch
      jsonPatch:
        expression: >-
          [JSONPatch{
            op: "add",
            path: "/spec/nodeAffinity/required/nodeSelectorTerms/-",
            value: {"matchExpressions": [{
              "key": dyn("topology.kubernetes.io/zone"),
              "operator": dyn("In"),
              "values": dyn([
                "worker-3" in object.spec.nodeAffinity.required.nodeSelectorTerms[0].matchExpressions[0].values ? "zone-b" : "zone-a"
              ])
            }]}
          }]
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: two-zones
spec:
  policyName: two-zones
