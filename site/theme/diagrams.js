// Draws the page's Mermaid diagrams in the site's colors.
const { mermaid } = window
// Below this scale the labels are hard to read, so a diagram scrolls instead.
const SCALE_MIN = 0.6
const sources = new Map([...document.querySelectorAll('.diagram')].map(figure => [figure, figure.textContent]))
const dark = matchMedia('(prefers-color-scheme: dark)')
const { fontFamily } = getComputedStyle(document.body)
let drawn = 0

/** Mermaid computes with colors, so it cannot take a CSS variable. */
function color (name) {
  const probe = document.body.appendChild(document.createElement('span'))
  probe.style.color = `var(--${name})`
  const value = getComputedStyle(probe).color
  probe.remove()
  return value
}

const configuration = () => ({
  startOnLoad: false,
  theme: 'base',
  look: 'classic',
  fontFamily,
  flowchart: { nodeSpacing: 24, rankSpacing: 36, padding: 10 },
  sequence: { mirrorActors: false, width: 110, height: 48, actorMargin: 24, diagramMarginX: 8 },
  themeVariables: {
    darkMode: dark.matches,
    fontFamily,
    fontSize: '15px',
    primaryColor: color('accent-soft'),
    primaryBorderColor: color('accent'),
    primaryTextColor: color('ink'),
    textColor: color('ink'),
    titleColor: color('ink-2'),
    lineColor: color('edge'),
    signalColor: color('ink-3'),
    actorLineColor: color('line-strong'),
    edgeLabelBackground: color('ground'),
    clusterBkg: color('surface'),
    clusterBorder: color('line-strong'),
    noteBkgColor: color('surface'),
    noteBorderColor: color('line-strong'),
    noteTextColor: color('ink-2')
  }
})

async function draw () {
  mermaid.initialize(configuration())
  // Mermaid measures its labels, which needs the font.
  await document.fonts.ready
  for (const [figure, source] of sources) {
    figure.innerHTML = (await mermaid.render(`Diagram${++drawn}`, source)).svg
    const svg = figure.firstElementChild
    svg.style.minWidth = `${svg.viewBox.baseVal.width * SCALE_MIN}px`
  }
}

dark.addEventListener('change', draw)
await draw()
