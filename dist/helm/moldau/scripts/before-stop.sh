# The preStop hook: waits up to $1 seconds until the cluster can spare this node. Readiness paces a rolling update, but
# Kubernetes goes on with one while another pod is down.
set -u

ask() { timeout 10 wget -q -Y off -O /dev/null "http://$POD_NAME.$POD_DOMAIN:9404/$1" 2>&1; }

# Nothing is left to wait for when the release is uninstalled. The name of its Service stops resolving then, while the
# pod's own name stays in /etc/hosts. A name server that is down proves nothing.
is_uninstalled() { getent hosts "kubernetes.default.${POD_DOMAIN#*.*.}" && ! getent hosts "$POD_DOMAIN"; } > /dev/null

while ((SECONDS < $1)) && ! is_uninstalled && [[ $(ask may-stop) == *' 503 '* ]] && ask live > /dev/null; do
  sleep 1
done
exit 0
