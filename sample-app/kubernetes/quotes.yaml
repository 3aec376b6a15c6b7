# Three instances of the sample. Build an image of it first, for instance with
# `mvn spring-boot:build-image-no-fork -pl sample-app`, and name it below.
#
# All instances share a key, which keeps strangers out of the cluster. Make it once:
#
#   kubectl create secret generic quotes-gossip --from-literal=key="$(openssl rand -base64 32)"
#
# To change it, put the new key into the entry "key" of the secret, and the old one into "previous-key". Restart the
# deployment. When all pods use the new key, remove "previous-key", and restart it again.
#
# The instances find each other by the headless service: its DNS name has the addresses of all pods.
apiVersion: v1
kind: Service
metadata:
  name: quotes-gossip
spec:
  clusterIP: None
  # Pods must find each other before they are ready. Otherwise, they would wait for each other forever.
  publishNotReadyAddresses: true
  selector:
    app: quotes
  ports:
    - name: gossip-udp
      port: 7946
      protocol: UDP
      targetPort: gossip-udp
    - name: gossip-tcp
      port: 7946
      protocol: TCP
      targetPort: gossip-tcp
---
apiVersion: v1
kind: Service
metadata:
  name: quotes
spec:
  selector:
    app: quotes
  ports:
    - name: http
      port: 80
      targetPort: http
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quotes
spec:
  replicas: 3
  selector:
    matchLabels:
      app: quotes
  template:
    metadata:
      labels:
        app: quotes
    spec:
      # longer than settling time (5 s), drain delay (2 s), graceful shutdown of the web server (30 s) and leave timeout (5 s)
      terminationGracePeriodSeconds: 45
      # the application needs no variables such as QUOTES_PORT
      enableServiceLinks: false
      containers:
        - name: quotes
          image: quotes:latest
          ports:
            - name: http
              containerPort: 8080
            - name: gossip-udp
              containerPort: 7946
              protocol: UDP
            - name: gossip-tcp
              containerPort: 7946
              protocol: TCP
          env:
            - name: GOSSIP_CLUSTER
              value: quotes
            - name: GOSSIP_SEEDS
              value: quotes-gossip:7946
            - name: GOSSIP_TRANSPORT_PORT
              value: "7946"
            - name: GOSSIP_SECURITY_KEY
              valueFrom:
                secretKeyRef:
                  name: quotes-gossip
                  key: key
            - name: GOSSIP_SECURITY_PREVIOUSKEY
              valueFrom:
                secretKeyRef:
                  name: quotes-gossip
                  key: previous-key
                  optional: true
            # The downward API provides the name of the pod, and the address at which the others reach it.
            - name: GOSSIP_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: GOSSIP_TRANSPORT_ADVERTISEADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            # Since Kubernetes 1.35, a pod has a label with the zone of its node. Before, this is empty.
            - name: GOSSIP_NODE_ZONE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.labels['topology.kubernetes.io/zone']
          readinessProbe:
            httpGet:
              path: /actuator/health/readiness
              port: http
          # Never add gossip to the liveness group: a network partition would restart every pod.
          livenessProbe:
            httpGet:
              path: /actuator/health/liveness
              port: http
            periodSeconds: 10
            failureThreshold: 6
