# Starts containerd, etcd and the API server on a test host with the IP address ADDRESS, and prepares it for a kubelet.

# The kubelet insists on these kernel settings, which belong to the whole machine. It reads them from ordinary files instead.
for setting in kernel/panic=10 kernel/panic_on_oops=1 kernel/keys/root_maxbytes=25000000 kernel/keys/root_maxkeys=1000000 \
    vm/overcommit_memory=1 vm/panic_on_oom=0; do
    file=$(mktemp -p /run)
    echo "${setting#*=}" >"$file"
    chmod 644 "$file"
    mount --bind "$file" "/proc/sys/${setting%=*}"
done
# It also needs a kernel log, and a file system whose usage it can measure.
ln -s null /dev/kmsg
mkdir -p /var/lib/kubelet /etc/containerd /etc/kubernetes /root/.kube
mount -t tmpfs -o mode=755 tmpfs /var/lib/kubelet

cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
disable_apparmor = true
disable_hugetlb_controller = true
restrict_oom_score_adj = true
sandbox_image = "localhost/work:1"
END
systemctl restart containerd
ctr --namespace k8s.io images import /root/image.tar

cd /etc/kubernetes
openssl ecparam -genkey -name prime256v1 -noout -out accounts.key
token=$(openssl rand -hex 20)
echo "$token,root,0,system:masters" >tokens.csv
cat >/root/.kube/config <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: $PWD/apiserver.crt}}]
users: [{name: root, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: root}}]
current-context: test
END
systemd-run --quiet --unit=etcd etcd --data-dir /run/etcd --unsafe-no-fsync
systemd-run --quiet --unit=kube-apiserver kube-apiserver --bind-address 127.0.0.1 --advertise-address "$ADDRESS" --cert-dir "$PWD" \
    --etcd-servers http://127.0.0.1:2379 --token-auth-file "$PWD/tokens.csv" --service-cluster-ip-range 10.96.0.0/24 \
    --service-account-issuer https://localhost --service-account-key-file "$PWD/accounts.key" \
    --service-account-signing-key-file "$PWD/accounts.key" --disable-admission-plugins ServiceAccount
