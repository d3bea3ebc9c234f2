# Three Holdfast hosts with TLS and users, their backups, and Python workers. docs/reference/cluster.md explains the parts.
# Before you apply this: enter your images below, and create the secret 'holdfast' as that page shows.
apiVersion: v1
kind: Service
metadata:
  name: holdfast
spec:
  selector:
    app: holdfast
  ports:
    - name: bridge
      port: 7870
---
# Gives each host a name, also before it is ready.
apiVersion: v1
kind: Service
metadata:
  name: holdfast-hosts
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: holdfast
  ports:
    - name: cluster
      port: 7880
---
# Probes come from outside the pod, so HTTP listens on all addresses. The NetworkPolicy lets only Prometheus reach
# the port besides. The Python listener is off, because it has no TLS.
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast
data:
  holdfast.json: |
    {
      "http": {
        "address": "0.0.0.0:7872",
        "metrics": {"open": true}
      },
      "python": "off",
      "tls": {"certificate": "/etc/holdfast/host.pem", "key": "/etc/holdfast/host-key.pem"},
      "access": {"users": "/etc/holdfast/users.json"}
    }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: holdfast
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: holdfast
---
# Hosts reach each other at the three ports of the cluster, clients at the bridge, and Prometheus at that of HTTP.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: holdfast
spec:
  podSelector:
    matchLabels:
      app: holdfast
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app: holdfast
      ports:
        - port: 7880
        - port: 8210
        - port: 8540
    - ports:
        - port: 7870
    - from:
        - namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: monitoring
      ports:
        - port: 7872
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: holdfast
spec:
  serviceName: holdfast-hosts
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: holdfast
  template:
    metadata:
      labels:
        app: holdfast
    spec:
      terminationGracePeriodSeconds: 70 # above the longest stop: 62 s, or --grace plus 10 s
      affinity: # needs three machines. To try this on fewer, remove it: then one machine may take the quorum with it
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: holdfast
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
      containers:
        - name: holdfast
          image: holdfast:1.0.0
          args:
            - serve
            - --config=/etc/holdfast-settings/holdfast.json
            - --cluster=[$(POD_IP)]:7880 # IPv6 needs the brackets, and IPv4 may have them
            - --join=holdfast-0.holdfast-hosts:7880,holdfast-1.holdfast-hosts:7880,holdfast-2.holdfast-hosts:7880
            - --expect=3
            - --cluster-secret-file=/etc/holdfast/cluster
            - --authkey-file=/etc/holdfast/authkey
            - --data=/var/lib/holdfast/data
            - --bridge=0.0.0.0:7870 # all addresses, also those of IPv6
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: JDK_JAVA_OPTIONS # the rest of the limit is for classes, threads and the buffers of the network
              value: -Xmx1g
          ports:
            - name: bridge
              containerPort: 7870
            - name: http
              containerPort: 7872
            - name: cluster
              containerPort: 7880
            - name: event-bus
              containerPort: 8210
            - name: log
              containerPort: 8540
          startupProbe: # HTTP opens when the host has looked for the others; it does not wait for them
            httpGet:
              path: /health/live
              port: http
              scheme: HTTPS
            periodSeconds: 2
            failureThreshold: 150
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
              scheme: HTTPS
            timeoutSeconds: 6 # the host waits 5 s for its event loops
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
              scheme: HTTPS
            periodSeconds: 2
          resources:
            requests:
              cpu: "1"
              memory: 2Gi
            limits:
              memory: 2Gi
          volumeMounts:
            - name: data
              mountPath: /var/lib/holdfast
            - name: secrets
              mountPath: /etc/holdfast
              readOnly: true
            - name: settings
              mountPath: /etc/holdfast-settings
              readOnly: true
      volumes:
        - name: settings
          configMap:
            name: holdfast
        - name: secrets
          secret:
            secretName: holdfast
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
---
# Backs the cluster up each minute, as docs/backups.md explains. Enter your bucket, and create the secret
# 'holdfast-backup' with the keys AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: holdfast-backup
spec:
  replicas: 1
  strategy:
    type: Recreate # an archive has one writer
  selector:
    matchLabels:
      app: holdfast-backup
  template:
    metadata:
      labels:
        app: holdfast-backup
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
      containers:
        - name: backup
          image: holdfast:1.0.0
          args:
            - backup
            - run
            - s3://bucket/holdfast
            - --every=1m
            - --keep=7d
            - --at=holdfast:7870
            - --trust=/etc/holdfast/ca.pem
            - --authkey-file=/etc/holdfast/authkey
          env:
            - name: JDK_JAVA_OPTIONS
              value: -Xmx128m
          envFrom:
            - secretRef:
                name: holdfast-backup
          resources:
            requests:
              cpu: 100m
              memory: 384Mi
            limits:
              memory: 384Mi
          volumeMounts:
            - name: secrets
              mountPath: /etc/holdfast
              readOnly: true
      volumes:
        - name: secrets
          secret:
            secretName: holdfast
            defaultMode: 0440
            items:
              - key: authkey
                path: authkey
              - key: ca.pem
                path: ca.pem
---
# Runs the Python actors of the module shop, as docs/python-actors.md explains. Remove this if you have none. The image
# needs Python with the client, and the module in its working directory.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: holdfast-worker
spec:
  replicas: 2
  minReadySeconds: 10 # an old worker stops only when a new one has had the time to attach
  strategy:
    rollingUpdate:
      maxUnavailable: 0
  selector:
    matchLabels:
      app: holdfast-worker
  template:
    metadata:
      labels:
        app: holdfast-worker
    spec:
      terminationGracePeriodSeconds: 40 # above --grace
      shareProcessNamespace: true # so the pod reaps the children of a process that has crashed
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
      containers:
        - name: worker
          image: shop:1
          command:
            - python3
            - -m
            - holdfast.worker
            - shop
            - --at=holdfast-0.holdfast-hosts:7870,holdfast-1.holdfast-hosts:7870,holdfast-2.holdfast-hosts:7870
            - --trust=/etc/holdfast/ca.pem
            - --user=shop
            - --authkey-file=/etc/holdfast/shop.key
            - --processes=1 # the default would count the processors of the machine
            - --grace=30
          resources:
            requests:
              cpu: "1"
              memory: 512Mi
            limits:
              memory: 512Mi
          volumeMounts:
            - name: secrets
              mountPath: /etc/holdfast
              readOnly: true
      volumes:
        - name: secrets
          secret:
            secretName: holdfast
            defaultMode: 0440
            items:
              - key: shop.key
                path: shop.key
              - key: ca.pem
                path: ca.pem
