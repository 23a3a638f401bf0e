# The preStop hook: waits up to $1 seconds until the cluster can spare this node. Readiness paces a rolling update, but
# Kubernetes goes on with one while another pod is down.
set -u

# The pod's name stops resolving when the release is uninstalled, and nothing is left to wait for then.
ask() { timeout 10 wget -q -Y off -O /dev/null "http://$POD_NAME.$POD_DOMAIN:9404/$1" 2>&1; }

while ((SECONDS < $1)) && [[ $(ask may-stop) == *' 503 '* ]] && ask live > /dev/null; do
  sleep 1
done
exit 0
