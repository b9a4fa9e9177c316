# The provisioner binds a volume to its node, and that affinity is immutable. This adds an alternative when the volume is
# created: any node with the label. All nodes mount the same directory of volumes.
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicy
metadata:
  name: movable-volumes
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
            value: {"matchExpressions": [{"key": "${ANY_VOLUME_LABEL}", "operator": "Exists"}]}
          }]
---
apiVersion: admissionregistration.k8s.io/v1beta1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: movable-volumes
spec:
  policyName: movable-volumes
